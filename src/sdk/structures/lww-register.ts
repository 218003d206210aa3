/**
 * A last-writer-wins register (Johnson & Thomas 1975; Shapiro et al. 2011, specifications 8 and 9). Each write gets a
 * logical timestamp higher than any that its writer has seen, so it replaces those values. When two writes are
 * concurrent, every replica discards the same one.
 */
import type { ReplicatedType } from "./replicated-type.ts";
import { compareTags, type Tag } from "./siblings.ts";

/** A value and its timestamp, or null if the register has never been written. */
export type LWWRegister = { readonly value: string; readonly stamp: Tag } | null;

/**
 * A write operation, represented as the register's new state. A replica applies it by merging it with its own state.
 */
export type LWWWrite = NonNullable<LWWRegister>;

/** The LWW-Register CRDT. An update is the new value. */
export const lwwRegister: ReplicatedType<LWWRegister, string, LWWWrite> = {
  initial: null,
  prepare: (register, value, by) => ({
    value,
    stamp: { counter: (register?.stamp.counter ?? 0) + 1, by },
  }),
  effect: later,
  merge: later,
};

function later(a: LWWRegister, b: LWWRegister): LWWRegister {
  if (a === null || b === null) return a ?? b;
  return compareTags(a.stamp, b.stamp) < 0 ? b : a;
}
