import { expect, test } from "vitest";
import { machinesOf } from "./machines.ts";

test("each of the final challenge's shares is as many machines as its label says", () => {
  expect([18, 25, 31, 36, 44].map((share) => machinesOf(share, share))).toEqual([2, 3, 4, 5, 7]);
});

test("the honest miners keep their machines when Mallory buys more", () => {
  expect([33, 25, 17].map((share) => machinesOf(share, 25))).toEqual([4, 3, 2]);
  expect([25, 19, 12].map((share) => machinesOf(share, 44))).toEqual([4, 3, 2]);
});
