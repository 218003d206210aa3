import { expect, test } from "vitest";
import { latestAttempts } from "./latest-attempts.ts";

const changesOf = (...plans: number[][]) =>
  latestAttempts(plans.map((plan) => ({ plan, passed: 0, score: null, hint: null }))).map(
    ({ changed }) => changed,
  );

test("each plan is compared with the one before it, and the first has no changes", () => {
  expect(changesOf([0, 0], [0, 1], [2, 1])).toEqual([
    [false, false],
    [false, true],
    [true, false],
  ]);
});

test("the oldest plan that's shown is compared with one that no longer fits", () => {
  expect(changesOf([0], [1], [2], [3], [4])).toEqual([[true], [true], [true], [true]]);
});
