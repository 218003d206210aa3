/**
 * Attacks that were counted beforehand, because one run has too few to stand beside a formula: the lesson `blockchain` with `set share 30%`,
 * `set interval 1s` and `set delay 10ms`, 200 s for each of 200 to 400 seeds.
 */
export const COUNTED_SHARE = 0.3;

/** By confirmations: how many succeeded, of how many. */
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
