import { expect, test } from "vitest";
import { JOBS, outcomesOf } from "./schedule.ts";

test("taking turns sends every ticket before its address is fixed", () => {
  expect(new Set(outcomesOf([0, 1, 0, 1, 0, 1]))).toEqual(new Set(["wrong address"]));
});

test("one worker preserves order, but is too slow", () => {
  expect(outcomesOf([0, 0, 0, 0, 0, 0])).toEqual(["inside", "late", "late"]);
});

test("every solution keeps each fan’s jobs on one worker", () => {
  const plans = Array.from({ length: 2 ** JOBS.length }, (_, n) =>
    JOBS.map((__, i) => (n >> i) & 1),
  );
  expect(plans.filter((plan) => outcomesOf(plan).every((one) => one === "inside"))).toEqual([
    [1, 1, 0, 0, 0, 0],
    [0, 0, 1, 1, 1, 1],
  ]);
});
