/**
 * The versions of one key at one replica, excluding any that a later write has replaced. There is a single version
 * unless concurrent writes were both kept, in which case they are called siblings (DeCandia et al. 2007, §4.4).
 *
 * Each version has a tag and a version vector. Tags order all writes, as in the multi-writer ABD register (Lynch &
 * Shvartsman 1997), and pick a winner. The vector records what the writer had seen, which reveals conflicts. A
 * version's own tag isn't in its vector, so two clients that write to the same replica without reading each other's
 * value also conflict (dotted version vectors, Preguiça et al. 2010).
 */
import { advance, covers, join, type VersionVector } from "./version-vector.ts";

/** A unique ID for a write. Tags are totally ordered, first by counter and then by writer. */
export interface Tag {
  readonly counter: number;
  readonly by: string;
}

export interface Version {
  readonly value: unknown;
  readonly tag: Tag;
  /** The versions that the writer had seen, which this version replaces. */
  readonly vector: VersionVector;
}

/** A key's versions, highest tag first. Empty if the key has never been written. */
export type Siblings = readonly Version[];

/** Compares two tags. The result is negative if `a` comes before `b` in the total order. */
export function compareTags(a: Tag, b: Tag): number {
  return a.counter - b.counter || (a.by < b.by ? -1 : a.by > b.by ? 1 : 0);
}

/** Returns the version with the highest tag, or null if the key has never been written. */
export function newest(siblings: Siblings): Version | null {
  return siblings[0] ?? null;
}

/** Returns the highest counter in use, or 0 if there are no versions. */
export function highestCounter(siblings: Siblings): number {
  return siblings[0]?.tag.counter ?? 0;
}

/**
 * Returns a version vector that covers these versions and all the versions that they replaced. A client that reads them
 * uses it as its causal context.
 */
export function causalContext(siblings: Siblings): VersionVector {
  return siblings.reduce<VersionVector>(
    (seen, { vector, tag }) => advance(join(seen, vector), tag.by, tag.counter),
    {},
  );
}

/** Returns whether the vector `seen` includes a version. */
export function hasSeen(seen: VersionVector, { tag }: Version): boolean {
  return (seen[tag.by] ?? 0) >= tag.counter;
}

/**
 * Adds a new version of a key. It replaces the versions that the writer had seen (`seen`). Any other versions remain as
 * its siblings.
 * @param tag - Must be higher than every sibling's tag.
 */
export function write(siblings: Siblings, value: unknown, tag: Tag, seen: VersionVector): Siblings {
  return [{ value, tag, vector: seen }, ...siblings.filter((version) => !hasSeen(seen, version))];
}

/** Adds a write that replaces all existing versions. */
export function overwrite(siblings: Siblings, value: unknown, tag: Tag): Siblings {
  return write(siblings, value, tag, causalContext(siblings));
}

/** Merges two replicas' versions of a key. Every implementation is commutative, associative, and idempotent. */
export type Merge = (a: Siblings, b: Siblings) => Siblings;

/**
 * Merges two replicas' versions by keeping only the one with the highest tag. The winner's version vector is extended
 * to cover the discarded versions.
 */
export const lastWriteWins: Merge = (a, b) => {
  const [winner, ...others] = union(a, b);
  if (winner === undefined) return a;
  const vector = join(winner.vector, causalContext(others));
  if (a.length === 1 && a[0] === winner && covers(winner.vector, vector)) return a;
  return [{ ...winner, vector }];
};

/** Keeps every version that no other version has replaced. */
export const keepBoth: Merge = (a, b) => {
  const all = union(a, b);
  const kept = all.filter(
    (version) => !all.some((other) => other !== version && hasSeen(other.vector, version)),
  );
  return kept.length === a.length && kept.every((version, i) => version === a[i]) ? a : kept;
};

/**
 * Returns the distinct versions in `a` and `b`, highest tag first. If a version is in both lists, its two version
 * vectors are joined. Versions from `a` that don't change keep their object identity.
 */
function union(a: Siblings, b: Siblings): Version[] {
  const all = [...a];
  for (const version of b) {
    const index = all.findIndex((other) => compareTags(other.tag, version.tag) === 0);
    const same = all[index];
    if (same === undefined) all.push(version);
    else if (!covers(same.vector, version.vector))
      all[index] = { ...same, vector: join(same.vector, version.vector) };
  }
  return all.sort((x, y) => compareTags(y.tag, x.tag));
}

/** Returns whether `a` and `b` contain the same versions, comparing only their tags. */
export function sameVersions(a: Siblings, b: Siblings): boolean {
  return (
    a.length === b.length && a.every((version, i) => compareTags(version.tag, b[i]!.tag) === 0)
  );
}
