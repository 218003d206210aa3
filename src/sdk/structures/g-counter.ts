/**
 * A grow-only counter (Shapiro et al. 2011, specification 6). Each replica counts its own increments, and the value
 * is their sum.
 */
import type { ReplicatedType } from "./replicated-type.ts";
import { join, type VersionVector } from "./version-vector.ts";

/** The count for each replica. Two counters merge like version vectors, by taking the maximum for each replica. */
export type GCounter = VersionVector;

/** An increment of `amount` by the replica `by`. Applying it isn't idempotent. */
export interface Increment {
  readonly by: string;
  readonly amount: number;
}

/** Returns the counter's value. */
export function gCounterValue(counter: GCounter): number {
  return Object.values(counter).reduce((sum, count) => sum + count, 0);
}

/** The G-Counter CRDT. An update is the amount to add, which must be positive. */
export const gCounter: ReplicatedType<GCounter, number, Increment> = {
  initial: {},
  prepare: (_, amount, by) => (amount > 0 ? { by, amount } : null),
  effect: (counter, { by, amount }) => join(counter, { [by]: (counter[by] ?? 0) + amount }),
  merge: join,
};
