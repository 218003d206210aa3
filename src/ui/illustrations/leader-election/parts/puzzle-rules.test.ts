import { expect, test } from "vitest";
import { hopsOf, payersOf } from "./puzzle-rules.ts";

test.each([
  [
    [1, 2, 3, 4, 5, 6],
    [1, 1, 1, 1, 1, 6],
  ],
  [
    [5, 4, 3, 2, 1, 6],
    [5, 4, 3, 2, 1, 6],
  ],
  [
    [3, 2, 5, 6, 4, 1],
    [2, 1, 1, 6, 4, 1],
  ],
])("the IDs %j travel %j hops", (ranks, hops) => {
  expect(hopsOf(ranks)).toEqual(hops);
});

test("four of six is the smallest quorum that never lets both sides pay", () => {
  const isSafe = (quorum: number) =>
    [1, 2, 3, 4, 5].every((left) => payersOf(left, 6, quorum).includes(false));
  expect([1, 2, 3, 4, 5, 6].filter(isSafe)).toEqual([4, 5, 6]);
  expect(payersOf(3, 6, 4)).toEqual([false, false]);
  expect(payersOf(2, 6, 4)).toEqual([false, true]);
});
