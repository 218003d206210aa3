/** Lamport's logical clock and the total order that it makes, as pure functions (Lamport 1978). */
import type { NodeId } from "#sdk";
import type { Update } from "./messages.ts";

/** Rule IR1: the clock advances between any two events of a process. */
export function tick(clock: number): number {
  return clock + 1;
}

/** Rule IR2: a receiver moves its clock past the message's timestamp. */
export function merge(clock: number, stamp: number): number {
  return Math.max(clock, stamp) + 1;
}

/** The total order ⇒: by timestamp, and by process where timestamps are equal. Negative when `a` comes first. */
export function compare(
  a: Pick<Update, "ts" | "origin">,
  b: Pick<Update, "ts" | "origin">,
): number {
  return a.ts - b.ts || (a.origin < b.origin ? -1 : Number(a.origin > b.origin));
}

/** Returns an update's name, which is its timestamp and process, such as `4p`. */
export function nameOf({ ts, origin }: Pick<Update, "ts" | "origin">): string {
  return `${ts}${origin}`;
}

/** Raises one process's count to at least `count`. Returns the same object if nothing changes. */
export function atLeast(
  counts: Readonly<Record<NodeId, number>>,
  of: NodeId,
  count: number,
): Readonly<Record<NodeId, number>> {
  return count > (counts[of] ?? 0) ? { ...counts, [of]: count } : counts;
}
