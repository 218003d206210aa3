import { expect, test } from "vitest";
import { boardShare, growthOf } from "./fit.ts";

const box = { clientWidth: 900, clientHeight: 280 };

test("a close-up grows in steps until it fills its box in one direction", () => {
  expect(growthOf({ offsetWidth: 400, offsetHeight: 220 }, box)).toBe(1.2);
  expect(growthOf({ offsetWidth: 800, offsetHeight: 100 }, box)).toBe(1.1);
  expect(growthOf({ offsetWidth: 50, offsetHeight: 50 }, box)).toBe(1.3);
  expect(growthOf({ offsetWidth: 400, offsetHeight: 400 }, box)).toBe(1);
});

test("a close-up doesn't grow past its earlier size", () => {
  expect(growthOf({ offsetWidth: 50, offsetHeight: 50 }, box, 1.1)).toBe(1.1);
});

test("a board takes what its figure needs, and keeps that until the figure outgrows it", () => {
  expect([24.5, 50].map((needed) => boardShare(needed))).toEqual([28, 42]);
  expect([10, 27, 29].map((needed) => boardShare(needed, 28))).toEqual([28, 28, 42]);
});
