import { expect, test } from "vitest";
import { FrameRate } from "./frame-rate.ts";

function isLowAfter(...runs: (readonly [frames: number, gap: number])[]): boolean {
  const rate = new FrameRate();
  let now = 0;
  for (const [frames, gap] of runs) for (let i = 0; i < frames; i++) rate.count((now += gap));
  return rate.low;
}

test("the rate is low while frames keep arriving late, and for a few seconds afterward", () => {
  expect(isLowAfter([60, 40])).toBe(true);
  expect(isLowAfter([60, 16])).toBe(false);
  expect(isLowAfter([60, 16], [1, 100])).toBe(false);
  expect(isLowAfter([60, 40], [60, 16])).toBe(true);
  expect(isLowAfter([60, 40], [400, 16])).toBe(false);
});

test("a pause isn't a slow frame", () => {
  expect(isLowAfter([60, 16], [3, 5_000])).toBe(false);
});
