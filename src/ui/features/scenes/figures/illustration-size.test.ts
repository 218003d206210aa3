import { expect, test } from "vitest";
import type { Size } from "../../../illustrations/kit/drawing.ts";
import { fitSize } from "./illustration-size.ts";

const SIZES: readonly Size[] = [
  [720, 450],
  [720, 170],
  [370, 330],
  [360, 115],
];

test.each<[string, Size, Size]>([
  ["a laptop's stage", [950, 620], [720, 450]],
  ["a board under the nodes", [950, 250], [720, 170]],
  ["a board beside the nodes", [400, 600], [370, 330]],
  ["a phone's stage", [390, 360], [370, 330]],
  ["a phone's board", [370, 125], [360, 115]],
  ["a stage that would shrink the wide size's text", [680, 440], [370, 330]],
  ["a short phone in landscape, where every size shrinks", [455, 300], [370, 330]],
  ["a short phone, where the strip would leave out the story", [360, 280], [370, 330]],
])("%s gets the size that suits it", (_, room, expected) => {
  const { size, scale } = fitSize(SIZES, room);
  expect(size).toEqual(expected);
  expect(Math.max((scale * size[0]) / room[0], (scale * size[1]) / room[1])).toBeCloseTo(1);
});

test("a picture that has no room yet isn't drawn at a negative size", () => {
  expect(fitSize(SIZES, [0, -20]).scale).toBe(0);
});
