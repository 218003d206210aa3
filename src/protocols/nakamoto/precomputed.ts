/**
 * Attack outcomes that were measured in advance, because one run has too few to compare with a formula. They come from
 * the `blockchain` lesson with `set share 30%`, `set interval 1s`, and `set delay 10ms`, over 200 to 400 seeds of 200
 * s each.
 */
export const COUNTED_SHARE = 0.3;

/** The number of successful attacks and of all attacks, for each number of confirmations. */
export const COUNTED: readonly (readonly [
  confirmations: number,
  succeeded: number,
  all: number,
])[] = [
  [1, 2_263, 3_840],
  [2, 1_630, 3_747],
  [3, 1_258, 3_891],
  [4, 870, 3_546],
  [5, 624, 3_326],
  [6, 639, 4_270],
];
