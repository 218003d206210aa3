/** A lock client's context and the pure functions on it. */
import { parseDuration, SECOND, type Micros, type NodeId, type Outcome, type Settings } from "#sdk";
import type { Grant } from "./messages.ts";

/** A client's parameters. Times are local µs. */
export interface HolderConfig {
  readonly lock: NodeId;
  readonly storage: NodeId;
  /** The delay before the client's first turn. */
  readonly firstTurn: Micros;
  /** The range of the delay between two turns. */
  readonly pauseLow: Micros;
  readonly pauseHigh: Micros;
  /** How long the client waits before it resends a request. */
  readonly askAgain: Micros;
  /** The time between the client's last lease check and sending its write. */
  readonly lastStep: Micros;
  /** The fraction of a lease that the holder gives up to allow for drift. 0.1 covers two clocks that are off by 5%. */
  readonly allowance: number;
}

export interface HolderContext {
  readonly id: NodeId;
  readonly config: HolderConfig;
  readonly parameters: Settings["parameters"];
  /** The number of the current or latest turn. It's durable, so that no number is reused. */
  readonly op: number;
  /** The client's monotonic clock when it last requested the lock. */
  readonly asked: Micros;
  /** The fencing token, or null if the client doesn't believe that it holds the lock. */
  readonly token: number | null;
  /** When the lease expires on the client's clock, or null if it never does. */
  readonly until: Micros | null;
  /** The count that the client read in this turn. */
  readonly read: number | null;
  /** The outcome of the latest turn, or null before the first. */
  readonly last: Outcome | null;
}

/** A delay that's long enough to mean "never." */
export const NEVER: Micros = 3_600 * SECOND;

/** Returns how long the client works between its read and its write. */
export function workTime({ parameters }: HolderContext): Micros {
  return parseDuration(parameters["work"] ?? "") ?? 0;
}

/** Returns whether the client starts turns automatically. */
export function hasWork({ parameters }: Pick<HolderContext, "parameters">): boolean {
  return parameters["workload"] !== "off";
}

/**
 * Returns when a holder must stop using a grant, on its own clock (Gray and Cheriton 1989 §3.1). It counts from the
 * request, because the lease can't have started earlier, and subtracts an allowance for clock drift.
 */
export function believedUntil({ lease, asked }: Grant, { allowance }: HolderConfig): Micros | null {
  return lease === null ? null : asked + Math.floor(lease * (1 - allowance));
}

/** Returns the time left on the lease, on the client's clock. */
export function leftAt({ until }: HolderContext, now: Micros): Micros {
  return until === null ? NEVER : until - now;
}

/** The context fields of a client that doesn't hold the lock. */
export const NO_LEASE = { token: null, until: null, read: null } as const;
