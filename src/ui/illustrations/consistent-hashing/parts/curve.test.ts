import { expect, test } from "vitest";
import { curve } from "./curve.ts";

test.each([
  { bend: 0, at: 0, point: [-300, 0] },
  { bend: 0, at: 1, point: [300, 0] },
  { bend: 1, at: 0, point: [0, -100] },
  { bend: 1, at: 0.25, point: [100, 0] },
  { bend: 1, at: 1, point: [0, -100] },
])("with a bend of $bend, position $at is at $point", ({ bend, at, point }) => {
  expect(curve(bend, [600, 200])(at)).toEqual(point.map((value) => expect.closeTo(value, 1)));
});
