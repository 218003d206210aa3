/**
 * What one replica holds of one key: its versions that none of the others has seen. There is one version as long as
 * nobody wrote concurrently, and several (siblings) where somebody did and both were kept (DeCandia 2007 §4.4).
 *
 * A version carries a tag, a total order of writes as in the multi-writer ABD register (Lynch & Shvartsman 1997), and a
 * version vector, the partial order of what the writer had seen. Tags choose a winner; vectors tell whether there was a
 * conflict at all. The version itself is not in its vector: so two clients who write at one replica without having read each
 * other's value are in conflict, too (dotted version vectors, Preguiça et al. 2010).
 */
import { advance, covers, join, type VersionVector } from "./version-vector.ts";

/** A write's place in the total order: by counter, then by who wrote. No two writes share one. */
export interface Tag {
  readonly counter: number;
  readonly by: string;
}

export interface Version {
  readonly value: unknown;
  readonly tag: Tag;
  /** What its writer had seen: the versions that this one replaces. */
  readonly vector: VersionVector;
}

/** A key's versions, highest tag first; empty when it was never written. */
export type Siblings = readonly Version[];

/** Negative when `a` comes before `b` in the total order. */
export function compareTags(a: Tag, b: Tag): number {
  return a.counter - b.counter || (a.by < b.by ? -1 : a.by > b.by ? 1 : 0);
}

/** The version of the highest tag; null when the key was never written. */
export function newest(siblings: Siblings): Version | null {
  return siblings[0] ?? null;
}

/** The highest counter in use; 0 when there is none. */
export function highestCounter(siblings: Siblings): number {
  return siblings[0]?.tag.counter ?? 0;
}

/** Everything that these versions have seen, themselves included: what a client has read that was told them. */
export function seenBy(siblings: Siblings): VersionVector {
  return siblings.reduce<VersionVector>(
    (seen, { vector, tag }) => advance(join(seen, vector), tag.by, tag.counter),
    {},
  );
}

/** Whether a version is among what somebody has seen. */
export function hasSeen(seen: VersionVector, { tag }: Version): boolean {
  return (seen[tag.by] ?? 0) >= tag.counter;
}

/**
 * The versions after a write by somebody who had seen so much: it replaces what its writer had seen and stands beside the rest.
 * @param tag above all tags of the siblings
 */
export function write(siblings: Siblings, value: unknown, tag: Tag, seen: VersionVector): Siblings {
  return [{ value, tag, vector: seen }, ...siblings.filter((version) => !hasSeen(seen, version))];
}

/** The versions after a write that replaces them all. */
export function overwrite(siblings: Siblings, value: unknown, tag: Tag): Siblings {
  return write(siblings, value, tag, seenBy(siblings));
}

/** How two replicas' versions of a key become one. Each way is commutative, associative and idempotent. */
export type Merge = (a: Siblings, b: Siblings) => Siblings;

/** The version of the highest tag survives and counts all others as seen. */
export const lastWriteWins: Merge = (a, b) => {
  const [winner, ...others] = union(a, b);
  if (winner === undefined) return a;
  const vector = join(winner.vector, seenBy(others));
  if (a.length === 1 && a[0] === winner && covers(winner.vector, vector)) return a;
  return [{ ...winner, vector }];
};

/** Every version survives that no other one has seen. */
export const keepBoth: Merge = (a, b) => {
  const all = union(a, b);
  const kept = all.filter(
    (version) => !all.some((other) => other !== version && hasSeen(other.vector, version)),
  );
  return kept.length === a.length && kept.every((version, i) => version === a[i]) ? a : kept;
};

/** Both sides' versions, each tag once, highest first. What both have stays `a`'s own where it has seen as much. */
function union(a: Siblings, b: Siblings): Version[] {
  const all = [...a];
  for (const version of b) {
    const place = all.findIndex((other) => compareTags(other.tag, version.tag) === 0);
    const same = all[place];
    if (same === undefined) all.push(version);
    else if (!covers(same.vector, version.vector))
      all[place] = { ...same, vector: join(same.vector, version.vector) };
  }
  return all.sort((x, y) => compareTags(y.tag, x.tag));
}

/** Whether both hold the same versions. */
export function sameVersions(a: Siblings, b: Siblings): boolean {
  return (
    a.length === b.length && a.every((version, i) => compareTags(version.tag, b[i]!.tag) === 0)
  );
}
