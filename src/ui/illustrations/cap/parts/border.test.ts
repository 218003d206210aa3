import { expect, test } from "vitest";
import { borderBetween, firstCrossing } from "./border.ts";

test("a point between two others is fenced off from both, and a message stops at the first fence", () => {
  const border = borderBetween(
    [
      [20, 50],
      [180, 50],
    ],
    [[100, 50]],
    [200, 100],
  );
  expect(border.map(([from, to]) => [from[0], to[0]])).toEqual([
    [60, 60],
    [140, 140],
  ]);
  expect(
    firstCrossing(
      [
        [20, 50],
        [180, 50],
      ],
      border,
    ),
  ).toBeCloseTo(0.25);
});

test("a border stays out of the top corners", () => {
  expect(borderBetween([[70, 50]], [[90, 50]], [100, 100], 40).flat()).toEqual([
    [80, expect.closeTo(20)],
    [80, expect.closeTo(94)],
  ]);
});
