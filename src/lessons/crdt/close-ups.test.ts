import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a duplicate state changes nothing", () => {
  expect(figureOf(play(scenario, "3-any-order.txt", 1.57), "a-into-c")).toMatchObject({
    rows: [{ cards: [{ value: "3" }, { value: "2" }, { value: "3" }] }],
  });
});

test("both orders give three likes", () => {
  const row = { cards: [{}, {}, { title: "3 ♥", tokens: [{ text: "n1=2" }, { text: "n2=1" }] }] };
  expect(figureOf(play(scenario, "3-any-order.txt", 1.95), "orders")).toMatchObject({
    rows: [row, row],
  });
});

test("concurrent letters stay after the letters that they followed", () => {
  const tokens = ["c", "h", "a", "t", "s"].map((text) => ({ text }));
  expect(figureOf(play(scenario, "6-concurrent-edits.txt", 3.88), "b-into-a")).toMatchObject({
    rows: [{ cards: [{ title: "n1 before" }, { value: "chat" }, { value: "chats", tokens }] }],
    below: "h (n2:4) follows c (n1:1); s (n1:4) follows t (n1:3)",
  });
});

test("the invitations differ until the copies merge", () => {
  expect(figureOf(play(scenario, "6-concurrent-edits.txt", 3.2), "invitations")).toMatchObject({
    rows: [{ cards: [{ value: "cats!" }, { value: "chat!" }] }],
  });
});

test("two valid sales merge to a negative stock", () => {
  expect(figureOf(play(scenario, "7-below-zero.txt", 4.13), "b-into-a")).toMatchObject({
    rows: [{ cards: [{ value: "0 left" }, { value: "0 left" }, { value: "−1 left" }] }],
  });
});

test.each([
  ["3-duplicates-op.txt", "add one", 2],
  ["3-duplicates-state.txt", "n1 = 1", 1],
])("%s delivers “%s” twice, and B shows %i", (run, value, likes) => {
  expect(figureOf(play(scenario, run, 2.4), "inbox")).toMatchObject({
    rows: [{ cards: [{ value }, { value, stamp: `n2 shows ${likes} ♥` }] }],
  });
});
