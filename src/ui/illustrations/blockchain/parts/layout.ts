/** `street` is where the ground starts, `middle` is the miners' height, and `mines` is the width that they share. */
export const WIDE = {
  rows: [62, 146, 228],
  block: 48,
  street: 282,
  middle: 366,
  mines: 450,
  rig: 62,
  shop: 526,
  customer: 640,
  scale: 1,
};
export const NARROW = {
  rows: [50, 104, 158],
  block: 30,
  street: 200,
  middle: 261,
  mines: 236,
  rig: 38,
  shop: 272,
  customer: 338,
  scale: 0.55,
};
export type Layout = typeof WIDE;
/** The lab moves everything up, to make room for the links under the street. */
export const WIDE_LAB = { ...WIDE, rows: [66, 134, 202], street: 252, middle: 320 };
export const NARROW_LAB = { ...NARROW, rows: [47, 97, 147], street: 186, middle: 232 };
