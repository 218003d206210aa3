/** Reads the nodes' disks for the invariants and metrics. */
import type { World } from "#sdk";
import type { AccountEvent } from "./account.ts";
import { QUEUE, STORE, VIEW } from "./messages.ts";
import type { Projected } from "./projection.ts";
import type { Queue } from "./queue.ts";
import type { Stored } from "./store.ts";

export const logOf = (world: World) => (world.node(STORE).disk as Partial<Stored>).log ?? [];
export const queuedIn = (world: World) => (world.node(QUEUE).disk as Partial<Queue>).events ?? [];

export function projectedIn(world: World): Pick<Projected, "balance" | "version"> {
  const { balance = 0, version = 0 } = world.node(VIEW).disk as Partial<Projected>;
  return { balance, version };
}

const balances = new WeakMap<readonly AccountEvent[], readonly number[]>();

/** Returns the balance after the first `version` events. It adds up a log only once, however often it's called. */
export function balanceAt(log: readonly AccountEvent[], version: number): number {
  let sums = balances.get(log);
  if (!sums) {
    let sum = 0;
    sums = log.map(({ amount }) => (sum += amount));
    balances.set(log, sums);
  }
  return sums[version - 1] ?? 0;
}

/** Returns whether the projection equals the fold of the log up to the projection's own version. */
export function projectionMatches(world: World): boolean {
  const { balance, version } = projectedIn(world);
  const log = logOf(world);
  return version <= log.length && balance === balanceAt(log, version);
}

/** Returns the number of events in the log that the projection hasn't applied yet. */
export const lagOf = (world: World): number =>
  Math.max(0, logOf(world).length - projectedIn(world).version);
