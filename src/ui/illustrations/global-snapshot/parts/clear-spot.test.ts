import { expect, test } from "vitest";
import { coverOf, hatching, labelSpot, type Line } from "./clear-spot.ts";

const line = (x1: number, y1: number, x2: number, y2: number): Line => [
  [x1, y1],
  [x2, y2],
];
const SIZE = [70, 24] as const;
const ARROW = line(200, 100, 400, 0);
const ON_ARROW = { share: 0.5, isOnArrow: true };

test("a label stays in its usual place if nothing is there", () => {
  expect(labelSpot(ARROW, [], SIZE, [0, 700], ON_ARROW)).toEqual([300, 50]);
});

test("a label moves off the point where its arrow crosses the cut", () => {
  const edge = [line(200, 0, 400, 100)];
  expect(coverOf([300, 50], SIZE, edge)).toBeGreaterThan(0);
  expect(coverOf(labelSpot(ARROW, edge, SIZE, [0, 700], ON_ARROW), SIZE, edge)).toBe(0);
});

test("a label stays inside the picture", () => {
  const beside = { share: 0.5, isOnArrow: false };
  expect(labelSpot(line(340, 0, 340, 100), [], SIZE, [0, 370], beside)).toEqual([283, 50]);
});

test("a label doesn't overlap an earlier one", () => {
  const [x, y] = labelSpot(ARROW, hatching([300, 50], SIZE), SIZE, [0, 700], ON_ARROW);
  expect(Math.abs(x - 300) >= SIZE[0] || Math.abs(y - 50) >= SIZE[1]).toBe(true);
});
