/** Measures how well a timeout suits the gaps on one link. Times are in µs. */

/** The timeouts that the learner can try. */
export const TIMEOUTS = Array.from({ length: 9 }, (_, i) => (3 + i) * 300_000);

/** Returns the false alarms, and how much longer the timeout is than the shortest one that has none. */
export function fitOf(gaps: readonly number[], timeout: number) {
  const shortest = TIMEOUTS.find((stop) => gaps.every((gap) => gap <= stop)) ?? timeout;
  const alarms = gaps.filter((gap) => gap > timeout).length;
  const wasted = Math.max(0, timeout - shortest);
  return { alarms, wasted, isBest: alarms === 0 && wasted === 0 };
}
