/** Where the people and the shops stand, at each size of the street. */
import type { Point } from "../../kit/index.ts";

export interface Layout {
  /** The client's center, and the height of a person. */
  readonly client: Point;
  readonly person: number;
  /** The top center of the coordinator's desk. */
  readonly desk: Point;
  readonly deskWidth: number;
  /** The shops' centers from left to right, and their shared top and size. */
  readonly columns: readonly number[];
  readonly top: number;
  readonly shopWidth: number;
  readonly shopHeight: number;
  /** Whether there is room for the wires and the tally. */
  readonly isFull: boolean;
  readonly isNarrow: boolean;
}

export const DESK_HEIGHT = 52;

const WIDE: Layout = {
  client: [64, 104],
  person: 76,
  desk: [360, 76],
  deskWidth: 200,
  columns: [120, 360, 600],
  top: 222,
  shopWidth: 184,
  shopHeight: 166,
  isFull: true,
  isNarrow: false,
};
const NARROW: Layout = {
  client: [36, 76],
  person: 48,
  desk: [180, 46],
  deskWidth: 124,
  columns: [62, 185, 308],
  top: 160,
  shopWidth: 112,
  shopHeight: 118,
  isFull: true,
  isNarrow: true,
};
const WIDE_STRIP: Layout = {
  client: [52, 112],
  person: 64,
  desk: [184, 104],
  deskWidth: 136,
  columns: [346, 492, 638],
  top: 34,
  shopWidth: 130,
  shopHeight: 122,
  isFull: false,
  isNarrow: false,
};
const NARROW_STRIP: Layout = {
  client: [22, 26],
  person: 40,
  desk: [292, 2],
  deskWidth: 124,
  columns: [61, 180, 299],
  top: 66,
  shopWidth: 108,
  shopHeight: 103,
  isFull: false,
  isNarrow: true,
};

export function layoutOf(width: number, height: number): Layout {
  if (height > 250) return width > 500 ? WIDE : NARROW;
  return width > 500 ? WIDE_STRIP : NARROW_STRIP;
}
