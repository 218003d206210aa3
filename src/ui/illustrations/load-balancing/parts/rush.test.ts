import { expect, test } from "vitest";
import { arrivalsOf } from "./rush.ts";

const COUNTS = [4, 0, 8, 2, 6];

test.each([
  [1, [5, 5, 5, 5, 5]],
  [2, [5, 9, 1, 7, 3]],
  [Infinity, [0, 25, 0, 0, 0]],
])("comparing %s servers spreads 25 customers as %j", (picks, arrivals) => {
  expect(arrivalsOf(COUNTS, picks, 25)).toEqual(arrivals);
});

test("three picks already overload the server that looks idle", () => {
  const arrivals = arrivalsOf(COUNTS, 3, 25);
  expect(arrivals[1]).toBe(12);
  expect(arrivals.reduce((sum, count) => sum + count)).toBe(25);
});
