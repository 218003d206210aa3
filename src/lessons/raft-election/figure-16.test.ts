import { expect, test } from "vitest";
import { uniformMs } from "#sdk";
import { downtimes } from "./figure-16.ts";

test("the experiment reproduces the numbers that the lesson quotes", () => {
  expect(downtimes(150).filter(Number.isFinite)).toEqual([]);
  const narrow = downtimes(155);
  expect(narrow[49]! / 1_000).toBeCloseTo(1.1, 1);
  // Even the fastest trial needs a second timeout, because its first vote is split.
  expect(narrow[0]).toBeGreaterThan(200);
  expect(downtimes(200).at(-1)).toBeCloseTo(379, 0);
});

test("with 5 ms of randomness, the median depends on the message latency", () => {
  expect(downtimes(155, uniformMs(2, 3))[49]).toBeCloseTo(277, 0);
  expect(downtimes(155, uniformMs(3, 12))[49]).toBeCloseTo(343, 0);
  expect(downtimes(150, uniformMs(3, 12)).at(-1)).toBeLessThan(1_500);
});
