/** The lines in the example of a tied request, and how long a query waits in them. */

/** For each search, the milliseconds that each query in the two lines takes. */
export const SEARCHES: readonly (readonly (readonly number[])[])[] = [
  [[900], [20, 30, 20]],
  [[30, 800, 20], [40]],
  [
    [20, 30],
    [700, 20],
  ],
];

/** Returns which of the joined lines starts the query first, and after how many milliseconds. */
export function startOf(lines: readonly (readonly number[])[], joined: readonly number[]) {
  return joined
    .map((line) => ({ line, wait: lines[line]!.reduce((sum, time) => sum + time, 0) }))
    .reduce((best, other) => (other.wait < best.wait ? other : best));
}
