import { expect, test } from "vitest";
import { attemptsPerLink, coveredLinks, isSolved } from "./chain.ts";

test("attempts multiply at each layer that retries", () => {
  expect(attemptsPerLink([true, true, true])).toEqual([4, 16, 64]);
  expect(attemptsPerLink([false, true, false])).toEqual([1, 4, 4]);
});

test("a layer’s retries cover only the links after it", () => {
  expect(coveredLinks([false, true, false])).toEqual([false, true, true]);
});

test("the only solution retries at the first layer alone", () => {
  const plans = Array.from({ length: 8 }, (_, n) => [1, 2, 4].map((bit) => (n & bit) > 0));
  expect(plans.filter(isSolved)).toEqual([[true, false, false]]);
});
