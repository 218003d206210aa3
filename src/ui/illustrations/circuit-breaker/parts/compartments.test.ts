import { expect, test } from "vitest";
import { turnedAway } from "./compartments.ts";

test("a low limit hurts on a normal day, and a high one hurts when the server freezes", () => {
  const limits = [1, 2, 3, 4, 5, 6];
  expect(limits.map((limit) => turnedAway(limit, false))).toEqual([3, 2, 1, 0, 0, 0]);
  expect(limits.map((limit) => turnedAway(limit, true))).toEqual([0, 0, 0, 0, 1, 2]);
});
