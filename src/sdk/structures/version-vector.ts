/**
 * Version vectors (Parker et al. 1983), which record how many of each writer's updates have been seen. One vector
 * covers another if it is at least as high for every writer. If neither covers the other, their updates are
 * concurrent.
 */
export type VersionVector = Readonly<Record<string, number>>;

/** Whether `a` has seen everything that `b` has. */
export function covers(a: VersionVector, b: VersionVector): boolean {
  for (const [writer, count] of Object.entries(b)) if ((a[writer] ?? 0) < count) return false;
  return true;
}

/** Returns the least vector that covers both. Writers are sorted, so that equal vectors serialize identically. */
export function join(a: VersionVector, b: VersionVector): VersionVector {
  if (covers(a, b)) return a;
  if (covers(b, a)) return b;
  const writers = [...new Set([...Object.keys(a), ...Object.keys(b)])].sort();
  return Object.fromEntries(
    writers.map((writer) => [writer, Math.max(a[writer] ?? 0, b[writer] ?? 0)]),
  );
}

/** Returns a vector that also includes the updates from `writer` up to number `count`. */
export function advance(vector: VersionVector, writer: string, count: number): VersionVector {
  return join(vector, { [writer]: count });
}

/** Formats a vector as `n1 3 · n2 1`, sorted by writer. */
export function formatVector(vector: VersionVector, between = " · "): string {
  const entries = Object.entries(vector).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return entries.map(([writer, count]) => `${writer} ${count}`).join(between) || "nothing";
}
