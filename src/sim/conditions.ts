import { between, exponential, type RandomValue } from "./random.ts";
import { parseDuration, formatDuration, type Micros } from "./time.ts";

/** The distribution of message delays, in simulated µs. A delay is at least 1 µs, so that time always advances. */
export type Latency =
  | { readonly type: "fixed"; readonly value: Micros }
  | { readonly type: "uniform"; readonly low: Micros; readonly high: Micros }
  /**
   * A minimum delay (`floor`) plus an exponentially distributed extra delay with the given mean. Models a busy network.
   */
  | { readonly type: "exponential"; readonly floor: Micros; readonly mean: Micros };

/** The delay, loss, duplication, and ordering of one direction of a link. The defaults are {@link NEUTRAL}. */
export interface LinkConditions {
  readonly latency: Latency;
  /** The probability that a message is lost, from 0 to 1. */
  readonly loss: number;
  /** The probability that a message is duplicated, from 0 to 1. */
  readonly duplication: number;
  /** With `any`, delays are independent and messages can be reordered. With `fifo`, they arrive in the order sent. */
  readonly order: "any" | "fifo";
}

export const NEUTRAL: LinkConditions = {
  latency: { type: "uniform", low: 40_000, high: 60_000 },
  loss: 0,
  duplication: 0,
  order: "any",
};

/** Draws one message delay from the distribution, in simulated µs. */
export function sampleLatency(latency: Latency, random: RandomValue): Micros {
  switch (latency.type) {
    case "fixed":
      return Math.max(1, latency.value);
    case "uniform":
      return Math.max(1, between(random, latency.low, latency.high));
    case "exponential":
      return Math.max(1, latency.floor + Math.round(latency.mean * exponential(random)));
  }
}

/** Returns the longest possible delay in simulated µs, or Infinity if the distribution is unbounded. */
export function maxLatency(latency: Latency): Micros {
  switch (latency.type) {
    case "fixed":
      return latency.value;
    case "uniform":
      return latency.high;
    case "exponential":
      return Number.POSITIVE_INFINITY;
  }
}

/**
 * Parses a fixed latency (`80ms`), a range (`20ms..40ms`), or a minimum plus the mean of an exponentially distributed
 * extra delay (`20ms+10ms`). Returns null for anything else.
 */
export function parseLatency(text: string): Latency | null {
  const range = text.split("..");
  if (range.length === 2) {
    const low = parseDuration(range[0]!);
    const high = parseDuration(range[1]!);
    return low === null || high === null || high < low ? null : { type: "uniform", low, high };
  }
  const tail = text.split("+");
  if (tail.length === 2) {
    const floor = parseDuration(tail[0]!);
    const mean = parseDuration(tail[1]!);
    return floor === null || mean === null ? null : { type: "exponential", floor, mean };
  }
  const value = parseDuration(text);
  return value === null ? null : { type: "fixed", value };
}

/** Formats a latency in the syntax of {@link parseLatency}. */
export function formatLatency(latency: Latency): string {
  switch (latency.type) {
    case "fixed":
      return formatDuration(latency.value);
    case "uniform":
      return `${formatDuration(latency.low)}..${formatDuration(latency.high)}`;
    case "exponential":
      return `${formatDuration(latency.floor)}+${formatDuration(latency.mean)}`;
  }
}
