/** Tests how a schedule's steps are grouped when the earliest ones don't fit. */
import { expect, test } from "vitest";
import { transactionsIn } from "./transactions.ts";

const STEPS = (
  [
    ["bob", "read"],
    ["ann", "write"],
    ["ann", "commit"],
    ["bob", "abort"],
    ["bob", "read"],
  ] as const
).map(([by, kind]) => ({ by, kind, text: kind }));

test("a transaction whose first step is hidden still overlaps the other doctor’s", () => {
  expect(transactionsIn(STEPS, 1)).toEqual([
    { by: "bob", first: -1, last: 2 },
    { by: "ann", first: 0, last: 1 },
    { by: "bob", first: 3, last: 3 },
  ]);
});

test("a transaction whose steps are all hidden is left out", () => {
  expect(transactionsIn(STEPS, 3).map(({ by }) => by)).toEqual(["bob", "bob"]);
});
