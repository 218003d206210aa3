import { expect, test } from "vitest";
import { changeBetween } from "./run-change.ts";

const send = (time: number, peer: string) => ({ type: "send", time, node: "n1", peer });
const deliver = (time: number, node: string) => ({ type: "deliver", time, node, peer: "n1" });
const STORY = [send(10, "n2"), deliver(20, "n2"), send(30, "n3"), deliver(40, "n3")];
const WATCHED = { trace: STORY, time: 35 };

test("a run with the same past continues the story, whatever happens later", () => {
  expect(changeBetween(WATCHED, { trace: STORY.slice(0, 3), time: 35 })).toBeNull();
  expect(changeBetween(WATCHED, { trace: STORY, time: 50 })).toBeNull();
});

test("an earlier moment of the same past is a rewind", () => {
  expect(changeBetween(WATCHED, { trace: STORY.slice(0, 2), time: 25 })).toBe("rewind");
});

test("a different past is a new run, even at a later moment", () => {
  expect(changeBetween(WATCHED, { trace: [send(10, "n3")], time: 50 })).toBe("new run");
});

test("going back to before any message has arrived is a new run", () => {
  expect(changeBetween(WATCHED, { trace: STORY, time: 15 })).toBe("new run");
});
