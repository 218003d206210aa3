/** Keeps things in a row from overlapping. All positions and distances are in the drawing's units. */

/**
 * Moves ascending positions to the right until they are `gap` apart, and then back as far as needed to end by `high`.
 * They start at `low` or later, unless they don't all fit.
 */
export function pushApart(xs: readonly number[], gap: number, low: number, high: number): number[] {
  const placed: number[] = [];
  for (const x of xs) placed.push(Math.max(x, low, (placed.at(-1) ?? -Infinity) + gap));
  return placed.map((x, i) => Math.min(x, high - (xs.length - 1 - i) * gap));
}

/** Works like `pushApart`, but in both directions, so that a crowd stays centered where it was. */
export function spread(xs: readonly number[], gap: number, low: number, high: number): number[] {
  const mirror = (all: readonly number[]) => all.map((x) => -x).toReversed();
  const leftward = mirror(pushApart(mirror(xs), gap, -high, -low));
  return pushApart(xs, gap, low, high).map((x, i) => (x + leftward[i]!) / 2);
}
