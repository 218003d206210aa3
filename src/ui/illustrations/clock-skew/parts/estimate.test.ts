import { expect, test } from "vitest";
import { estimate, checkGuess } from "./estimate.ts";

test("equal delays give the right time", () => {
  expect(estimate(1000, 400, 200)).toEqual({ answer: 1200, guess: 1400, error: 0 });
});

test("the error is at most half the round trip, in either direction", () => {
  expect([0, 400].map((outward) => estimate(1000, 400, outward).error)).toEqual([-200, 200]);
});

test.each([
  [400, 200, "exact"],
  [400, 400, "fast"],
  [400, 0, "short trip"],
  [600, 100, "not slow enough"],
  [600, 0, "solved"],
  [800, 100, "solved"],
  [800, 0, "too slow"],
])("a trip of %i with a request of %i gets “%s”", (trip, outward, verdict) => {
  expect(checkGuess(estimate(1000, trip, outward).error, trip, -300)).toBe(verdict);
});
