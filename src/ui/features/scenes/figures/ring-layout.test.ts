import { expect, test } from "vitest";
import { arcPath, assignRows, pointAt } from "./ring-layout.ts";

test("positions run clockwise from the top", () => {
  expect(pointAt(0, 100)).toEqual({ x: 500, y: 400 });
  expect(pointAt(0.25, 100).x).toBeCloseTo(600);
});

test("an arc across the top takes the short way, and an arc over half the circle takes the long way", () => {
  expect(arcPath(0.9, 0.1, 100)).toContain("A100 100 0 0 1");
  expect(arcPath(0.1, 0.9, 100)).toContain("A100 100 0 1 1");
});

test("an item that would cover another moves to the next row, even across the top", () => {
  expect(assignRows([0.1, 0.11, 0.12, 0.5], 0.015)).toEqual([0, 1, 0, 0]);
  expect(assignRows([0.995, 0.003], 0.015)).toEqual([0, 1]);
});
