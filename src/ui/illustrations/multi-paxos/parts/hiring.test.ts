import { expect, test } from "vitest";
import { newsOf, stallIn, votesFor } from "./hiring.ts";

test("only the second slot keeps a majority for every command", () => {
  expect([0, 1, 2, 3].map((slot) => stallIn(votesFor(slot)))).toEqual([1, -1, 2, 2]);
});

test("the old servers vote on the change, and all five vote on the next slot", () => {
  expect(votesFor(1).map(({ needed }) => needed)).toEqual([2, 2, 3, 3]);
});

test("each failure has its own reason", () => {
  expect(newsOf(votesFor(0))).toContain("Too early! Alice");
  expect(newsOf(votesFor(2))).toContain("vote themselves in");
  expect(newsOf(votesFor(3))).toContain("Too late! Eve");
});
