import { expect, test } from "vitest";
import { attemptsWith } from "./backoff.ts";

test("doubling the wait gets through as early as a fixed wait, with fewer retries", () => {
  expect(attemptsWith(1, Infinity).sends).toEqual([0, 4, 8, 12, 16, 20, 24, 28]);
  expect(attemptsWith(2, 3)).toEqual({ sends: [0, 4, 12, 28], outcome: "served" });
});

test.each([
  [1.5, "gave up"],
  [2.5, "missed the start"],
])("with three retries and a factor of %d, Alice %s", (factor, outcome) => {
  expect(attemptsWith(factor, 3).outcome).toBe(outcome);
});
