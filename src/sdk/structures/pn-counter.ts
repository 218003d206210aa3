/**
 * A counter that supports increments and decrements (Shapiro et al. 2011, specification 7). Its value is the
 * difference between two grow-only counters. A single counter wouldn't work, because a merge couldn't assume that the
 * larger count is the newer one.
 */
import { gCounter, gCounterValue, type GCounter, type Increment } from "./g-counter.ts";
import type { ReplicatedType } from "./replicated-type.ts";

export interface PNCounter {
  readonly up: GCounter;
  readonly down: GCounter;
}

export interface PNCounterOperation extends Increment {
  readonly way: keyof PNCounter;
}

/** Returns the counter's value. */
export function pnCounterValue({ up, down }: PNCounter): number {
  return gCounterValue(up) - gCounterValue(down);
}

/** The PN-Counter CRDT. An update is a nonzero amount, and a negative amount decrements. */
export const pnCounter: ReplicatedType<PNCounter, number, PNCounterOperation> = {
  initial: { up: gCounter.initial, down: gCounter.initial },
  prepare: (_, amount, by) =>
    amount === 0 ? null : { by, amount: Math.abs(amount), way: amount > 0 ? "up" : "down" },
  effect: (counter, { way, ...increment }) => ({
    ...counter,
    [way]: gCounter.effect(counter[way], increment),
  }),
  merge(a, b) {
    const up = gCounter.merge(a.up, b.up);
    const down = gCounter.merge(a.down, b.down);
    return up === a.up && down === a.down ? a : { up, down };
  },
};
