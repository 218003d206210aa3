/** Works out who and what is on each side of a partition. */
import type { Shop } from "../../../../protocols/two-phase-commit/street.ts";

interface Side {
  /** The indexes of the side's first and last shops. */
  readonly first: number;
  readonly last: number;
  readonly running: number;
  readonly isMajority: boolean;
}

/** Counts the running shops on each side. `border` is the index of the first shop on the right. */
export function sidesOf(shops: readonly Pick<Shop, "isDown">[], border: number): Side[] {
  const sideOf = (first: number, last: number): Side => {
    // A crashed shop can't reply, so it doesn't count toward a majority.
    const running = shops.slice(first, last + 1).filter(({ isDown }) => !isDown).length;
    return { first, last, running, isMajority: 2 * running > shops.length };
  };
  return [sideOf(0, border - 1), sideOf(border, shops.length - 1)];
}

/**
 * Returns which side of the partition the clipboard, in the top right corner, is drawn on.
 * `cuts` says which shops can't reach the coordinator, and `owner` is the index of the clipboard's shop, or -1.
 * The corner can join the far side only if that side includes the shop on the right.
 */
export function clipboardSideOf(cuts: readonly boolean[], owner: number): "near" | "far" | "none" {
  if (!cuts[owner]) return "near";
  return cuts.at(-1) ? "far" : "none";
}
