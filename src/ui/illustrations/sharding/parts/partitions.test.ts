import { expect, test } from "vitest";
import { FAIR_SHARE, loadsAfter, toggle } from "./partitions.ts";

test("one partition from each shard can even out the load", () => {
  expect(FAIR_SHARE).toBe(12);
  expect(loadsAfter([])).toEqual([14, 16, 13, 17, 0]);
  expect(loadsAfter([0, 7, 14, 16])).toEqual([12, 12, 12, 12, 12]);
});

test("taking the busiest partitions overloads the new shard", () => {
  expect(loadsAfter([1, 6, 12, 16]).at(-1)).toBe(18);
});

test("a partition goes home when it's clicked again or crowded out", () => {
  expect(toggle([1, 2], 1)).toEqual([2]);
  expect(toggle([1, 2, 3, 4, 5], 6)).toEqual([2, 3, 4, 5, 6]);
});
