/**
 * An observed-remove set (Shapiro et al. 2011, specification 15). Each add has a unique tag, and a remove deletes
 * only the tags that its replica has seen. An add therefore wins over a concurrent remove.
 *
 * Removed tags are kept as tombstones, so that merging an older state doesn't bring them back.
 */
import type { ReplicatedType } from "./replicated-type.ts";
import { compareTags, type Tag } from "./siblings.ts";

interface Entry {
  readonly element: string;
  /**
   * One unique tag for each time the element was added, in ascending order. Removing the element deletes tags from this
   * list. The element is in the set as long as any tag remains.
   */
  readonly tags: readonly Tag[];
  /** The tags that remove operations have deleted (tombstones), in ascending order. */
  readonly removed: readonly Tag[];
}

/** The set's entries, sorted by element. */
export type ORSet = readonly Entry[];

export interface SetUpdate {
  readonly f: "add" | "remove";
  readonly element: string;
}

/**
 * An operation as it is sent to other replicas. An add carries a new unique tag. A remove carries the tags to delete,
 * which are all the tags that the sender had for the element.
 */
export interface SetOperation extends SetUpdate {
  readonly tags: readonly Tag[];
}

const NO_TAGS: readonly Tag[] = [];

/** Returns the set's elements in ascending order. */
export function orSetElements(set: ORSet): readonly string[] {
  return set.filter(({ tags }) => tags.length > 0).map(({ element }) => element);
}

/** The OR-Set CRDT. Removing an element that isn't in the set is rejected. */
export const orSet: ReplicatedType<ORSet, SetUpdate, SetOperation> = {
  initial: [],
  prepare(set, { f, element }, by) {
    const { tags, removed } = entryOf(set, element);
    if (f === "add") {
      // Make a unique tag. Its counter is higher than any seen for this element, and the replica name `by`
      // distinguishes it from concurrent adds.
      const counter = Math.max(0, ...tags.concat(removed).map((tag) => tag.counter)) + 1;
      return { f, element, tags: [{ counter, by }] };
    }
    return tags.length === 0 ? null : { f, element, tags };
  },
  effect: (set, { f, element, tags }) =>
    orSet.merge(set, [
      f === "add" ? { element, tags, removed: NO_TAGS } : { element, tags: NO_TAGS, removed: tags },
    ]),
  merge(a, b) {
    let merged: Entry[] | null = null;
    for (const entry of b) {
      const mine = entryOf(a, entry.element);
      const both = mergeEntries(mine, entry);
      if (both === mine) continue;
      merged = (merged ?? [...a]).filter(({ element }) => element !== entry.element);
      merged.push(both);
    }
    return merged?.sort((x, y) => (x.element < y.element ? -1 : 1)) ?? a;
  },
};

function entryOf(set: ORSet, element: string): Entry {
  return (
    set.find((entry) => entry.element === element) ?? { element, tags: NO_TAGS, removed: NO_TAGS }
  );
}

function mergeEntries(a: Entry, b: Entry): Entry {
  const removed = union(a.removed, b.removed);
  const tags = union(a.tags, b.tags).filter((tag) => !has(removed, tag));
  // Return `a` itself if the merge changed nothing. With no new tombstones, tags can only have been added, so comparing
  // their number is enough.
  return removed === a.removed && tags.length === a.tags.length
    ? a
    : { element: a.element, tags, removed };
}

function has(tags: readonly Tag[], tag: Tag): boolean {
  return tags.some((other) => compareTags(other, tag) === 0);
}

/** Returns the sorted union of two tag lists, or `a` itself if `b` adds nothing. */
function union(a: readonly Tag[], b: readonly Tag[]): readonly Tag[] {
  const added = b.filter((tag) => !has(a, tag));
  return added.length === 0 ? a : [...a, ...added].sort(compareTags);
}
