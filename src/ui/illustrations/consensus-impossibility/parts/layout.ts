/** Where everything stands on the mountain, at each of the picture's sizes. */
import type { Point } from "../../kit/index.ts";

export interface Layout {
  readonly hikers: readonly Point[];
  /** A strip has room for only the second hiker's phone. */
  readonly phones: readonly (Point | null)[];
  readonly imp: Point;
  readonly horizon: number;
  readonly person: number;
  readonly row: number;
  readonly props: number;
}

export const WIDE: Layout = {
  hikers: [
    [360, 84],
    [554, 346],
    [166, 346],
  ],
  phones: [
    [472, 76],
    [660, 350],
    [60, 350],
  ],
  imp: [360, 236],
  horizon: 140,
  person: 76,
  row: 29,
  props: 1,
};
const NARROW: Layout = {
  hikers: [
    [164, 52],
    [256, 262],
    [114, 262],
  ],
  phones: [
    [240, 58],
    [328, 268],
    [42, 268],
  ],
  imp: [180, 202],
  horizon: 100,
  person: 44,
  row: 20,
  props: 0.55,
};
const STRIP: Layout = {
  hikers: [
    [335, 116],
    [490, 116],
    [180, 116],
  ],
  phones: [null, [566, 96], null],
  imp: [335, 36],
  horizon: 110,
  person: 60,
  row: 24,
  props: 0.7,
};
const NARROW_STRIP: Layout = {
  hikers: [
    [142, 112],
    [248, 112],
    [40, 112],
  ],
  phones: [null, [322, 120], null],
  imp: [180, 36],
  horizon: 46,
  person: 40,
  row: 17,
  props: 0.4,
};

export const layoutFor = (width: number, height: number): Layout =>
  height > 300 ? (width > 500 ? WIDE : NARROW) : width > 500 ? STRIP : NARROW_STRIP;
