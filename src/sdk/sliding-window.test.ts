import { expect, test } from "vitest";
import { MILLISECOND, SECOND } from "../sim/time.ts";
import { slidingWindow, totalsAt, withSample } from "./sliding-window.ts";

/** A 10 s window that got 40 samples per second for this many seconds. */
function steady(seconds: number) {
  let window = slidingWindow(10 * SECOND);
  for (let time = 0; time < seconds * SECOND; time += 25 * MILLISECOND)
    window = withSample(window, time);
  return window;
}

test.each([2, 10, 60])("a steady rate is exact after %i s", (seconds) => {
  expect(totalsAt(steady(seconds), seconds * SECOND).perSecond).toBe(40);
});

test("the rate falls to zero once the samples stop, and the mean becomes unknown", () => {
  const window = steady(60);
  expect(totalsAt(window, 65 * SECOND).perSecond).toBe(20);
  expect(totalsAt(window, 71 * SECOND)).toEqual({ count: 0, sum: 0, mean: null, perSecond: 0 });
  expect(window.buckets.length).toBeLessThanOrEqual(21);
});

test("adding a sample leaves the earlier window unchanged, because checkpoints share it", () => {
  const before = steady(1);
  withSample(before, SECOND - 1, 5);
  expect(totalsAt(before, SECOND).sum).toBe(40);
});
