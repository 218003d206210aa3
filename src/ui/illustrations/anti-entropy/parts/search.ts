/** What a repair of the 16-row table compares and sends, given the rows that differ. */

export const LEVELS = [0, 1, 2, 3];

/** Returns whether any differing row is under a tree node. */
const differs = (rows: readonly number[], level: number, index: number): boolean =>
  rows.some((row) => row >> (LEVELS.length - level) === index);

/** Returns the result of comparing a tree node, or null if the repair skips it. */
export function verdictAt(rows: readonly number[], level: number, index: number) {
  if (level > 0 && !differs(rows, level - 1, index >> 1)) return null;
  return differs(rows, level, index) ? "bad" : "good";
}

export const indexesAt = (level: number): number[] =>
  Array.from({ length: 1 << level }, (_, index) => index);

/** Returns the number of hashes that are compared on each level. */
export const hashesCompared = (rows: readonly number[]): number[] =>
  LEVELS.map((level) => indexesAt(level).filter((i) => verdictAt(rows, level, i)).length);

/** Returns whether a row is sent, which happens if it or its neighbor in the leaf differs. */
export const isSent = (rows: readonly number[], row: number): boolean =>
  differs(rows, LEVELS.at(-1)!, row >> 1);
