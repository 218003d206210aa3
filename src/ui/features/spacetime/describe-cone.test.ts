import { expect, test } from "vitest";
import { describeCone, eventName } from "./describe-cone.ts";

test("describes the causal counts in a sentence", () => {
  expect(describeCone({ event: 1, past: 34, future: 1_200, concurrent: 18 })).toBe(
    "34 events happened before, 1,200 happened after, 18 are concurrent.",
  );
  expect(describeCone({ event: 1, past: 1, future: 1, concurrent: 1 })).toBe(
    "1 event happened before, 1 happened after, 1 is concurrent.",
  );
  expect(describeCone({ event: 1, past: 0, future: 0, concurrent: 0 })).toBe(
    "nothing happened before, nothing has happened after, none are concurrent.",
  );
});

test("names an event by the node where it happened", () => {
  expect(eventName({ node: "n2", type: "send", label: "RequestVote 4" })).toBe(
    "n2’s RequestVote 4",
  );
  expect(eventName({ node: "n3", type: "deliver", label: "RequestVote 4" })).toBe(
    "RequestVote 4 at n3",
  );
  expect(eventName({ node: null, type: "intervention", label: "you: crash n1" })).toBe(
    "you: crash n1",
  );
});
