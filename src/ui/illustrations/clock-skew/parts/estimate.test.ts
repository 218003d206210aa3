import { expect, test } from "vitest";
import { estimate } from "./estimate.ts";

test("equal delays give the right time", () => {
  expect(estimate(1000, 400, 200)).toEqual({ answer: 1200, guess: 1400, error: 0 });
});

test("the error is at most half the round trip, in either direction", () => {
  expect([0, 400].map((outward) => estimate(1000, 400, outward).error)).toEqual([-200, 200]);
});
