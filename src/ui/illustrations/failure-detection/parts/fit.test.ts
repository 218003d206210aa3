import { expect, test } from "vitest";
import { fitOf } from "./fit.ts";

const GAPS = [0.4e6, 1.9e6, 2.2e6];

test.each([
  [1.8e6, { alarms: 2, wasted: 0, isBest: false }],
  [2.4e6, { alarms: 0, wasted: 0, isBest: true }],
  [3e6, { alarms: 0, wasted: 0.6e6, isBest: false }],
])("a timeout of %d µs is measured against the longest gap", (timeout, fit) => {
  expect(fitOf(GAPS, timeout)).toEqual(fit);
});
