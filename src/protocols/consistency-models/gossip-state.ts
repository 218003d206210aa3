/** Pure functions for the eventual and weak stores: Lamport timestamps, last write wins, and anti-entropy. */
import { compareTags, ruleOn, type Operation } from "#sdk";
import type { Copies, Copy, Update } from "./messages.ts";
import { ANTI_ENTROPY, type StoreContext } from "./state.ts";

type KeyedCopy = Pick<Update, "key" | "copy">;

/** Returns whether the replica runs anti-entropy. */
export function repairs(replica: StoreContext): boolean {
  return replica.config.store === "eventual" && ruleOn(replica, ANTI_ENTROPY);
}

/** Returns the copy that a client's write creates. Its timestamp is higher than any that the replica holds. */
export function localWrite(
  { id, copies }: StoreContext,
  { key = "", value = null }: Operation,
): KeyedCopy {
  const counters = Object.values(copies).map(({ stamp }) => stamp.counter);
  return { key, copy: { value, stamp: { counter: Math.max(0, ...counters) + 1, by: id } } };
}

/** Returns whether a received copy replaces the local one. */
export function replaces({ copies, config }: StoreContext, { key, copy }: KeyedCopy): boolean {
  const local = copies[key];
  if (local === undefined) return true;
  const order = compareTags(copy.stamp, local.stamp);
  // The eventual store keeps the higher timestamp, and the weak store keeps the last arrival.
  return config.store === "eventual" ? order > 0 : order !== 0;
}

/** Returns the local copies that are newer than a peer's. */
export function newerLocalCopies({ copies }: StoreContext, remote: Copies): Copies {
  const isNewer = (local: Copy, other: Copy | undefined) =>
    other === undefined || compareTags(local.stamp, other.stamp) > 0;
  return Object.fromEntries(
    Object.entries(copies).filter(([key, local]) => isNewer(local, remote[key])),
  );
}
