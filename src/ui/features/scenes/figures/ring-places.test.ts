import { expect, test } from "vitest";
import { arcPath, rowsOf, spotAt } from "./ring-places.ts";

test("places go clockwise from the top", () => {
  expect(spotAt(0, 100)).toEqual({ x: 500, y: 400 });
  expect(spotAt(0.25, 100).x).toBeCloseTo(600);
});

test("an arc over the top is as long as it is, and takes the long way where it must", () => {
  expect(arcPath(0.9, 0.1, 100)).toContain("A100 100 0 0 1");
  expect(arcPath(0.1, 0.9, 100)).toContain("A100 100 0 1 1");
});

test("what would hide another stands in the next row, also across the top", () => {
  expect(rowsOf([0.1, 0.11, 0.12, 0.5], 0.015)).toEqual([0, 1, 0, 0]);
  expect(rowsOf([0.995, 0.003], 0.015)).toEqual([0, 1]);
});
