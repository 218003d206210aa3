import { between, exponential, type RandomValue } from "./random.ts";
import { parseDuration, formatDuration, type Micros } from "./time.ts";

/** How long a message travels, in simulated µs. Never below 1 µs, so that an instant always ends. */
export type Latency =
  | { readonly type: "fixed"; readonly value: Micros }
  | { readonly type: "uniform"; readonly low: Micros; readonly high: Micros }
  /** A floor, plus an exponential tail with the given mean: the shape of a busy network. */
  | { readonly type: "exponential"; readonly floor: Micros; readonly mean: Micros };

/** Everything that can be wrong with one direction of one link, short of being cut. Neutral by default. */
export interface LinkConditions {
  readonly latency: Latency;
  /** Share of messages that never arrive, 0 to 1. */
  readonly loss: number;
  /** Share of messages that arrive twice, 0 to 1. */
  readonly duplication: number;
  /** `any`: each message takes its own time and may overtake. `fifo`: arrivals keep the order of sending. */
  readonly order: "any" | "fifo";
}

export const NEUTRAL: LinkConditions = {
  latency: { type: "uniform", low: 40_000, high: 60_000 },
  loss: 0,
  duplication: 0,
  order: "any",
};

/** One travel time. */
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

/** The longest that a message may travel; infinite where nothing bounds it. */
export function longestOf(latency: Latency): Micros {
  switch (latency.type) {
    case "fixed":
      return latency.value;
    case "uniform":
      return latency.high;
    case "exponential":
      return Number.POSITIVE_INFINITY;
  }
}

/** Reads `80ms`, `20ms..40ms`, `20ms+10ms` (floor and mean of the tail); null when it is none of these. */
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

/** The text that {@link parseLatency} reads back. */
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
