/** Goals are limits on what a run measures. They're plain data, so the page can show them without the simulator. */
import { numeral, plural } from "../../sim/text/plural.ts";
import { formatSpan, MILLISECOND, type Micros } from "../../sim/time.ts";

const percent = (fraction: number) => `${Number((100 * fraction).toPrecision(2))}%`;
const span = (ms: number) => formatSpan(ms * MILLISECOND);
const count = (one: string, other: string) => (n: number) =>
  n === 0 ? `No ${other}` : plural(n, `{n} ${one}`, `{n} ${other}`);

/** Everything that a goal can limit, with a function that describes a measured value. Durations are in ms. */
const MEASURES = {
  /** The fraction of requests that failed or were never answered, from 0 to 1. */
  "error-rate": (value: number) => `${percent(value)} failed`,
  /** The fraction of requests without a definite answer. “Try later” is one, but a timeout isn't. */
  unanswered: (value: number) => `${percent(value)} got no clear answer in time`,
  /** The latency of served requests. */
  "latency-p50": span,
  "latency-p99": span,
  "read-latency-p50": span,
  /** The average cost, in dollars per hour. */
  cost: (value: number) => `$${numeral(Number(value.toFixed(2)))} per hour`,
  "lost-writes": count("lost write", "lost writes"),
  "stale-reads": count("stale read", "stale reads"),
  "double-charges": count("duplicate", "duplicates"),
  oversold: count("sale beyond the stock", "sales beyond the stock"),
  /** The number of requests that succeeded. “Sold out” is a success. */
  served: (value: number) => `${numeral(value)} answered`,
  /** The number of sales that were confirmed to users. */
  sold: (value: number) => `${numeral(value)} sold`,
  /** The most by which any read was out of date. */
  staleness: (value: number) => (value === 0 ? "No stale reads" : `Up to ${span(value)} stale`),
  "own-writes-missed": count("author missed their write", "authors missed their write"),
  /** The reads that said that a key doesn't exist after its creation had been confirmed. */
  "not-found": count("wrong “not found” answer", "wrong “not found” answers"),
  /** The confirmed messages that were lost, were set aside, or are still in a queue or a log at the end. */
  undelivered: count("undelivered message", "undelivered messages"),
  "out-of-order": count("message out of order", "messages out of order"),
  "delivery-p99": span,
};

export type Measure = keyof typeof MEASURES;

export interface Goal {
  readonly measure: Measure;
  /** The goal as a short statement, such as “No confirmed write is lost.” It has no final period. */
  readonly label: string;
  /** The limits, in the measure's unit. Both are inclusive. */
  readonly atMost?: number;
  readonly atLeast?: number;
  /** For error rates and latencies: leaves out the requests that began before this time, in simulated µs. */
  readonly from?: Micros;
  /** For `error-rate` and `unanswered`: an answer that takes longer than this doesn't count, in simulated µs. */
  readonly within?: Micros;
}

/** How one run did against one goal. */
export interface GoalResult {
  readonly goal: Goal;
  /** The measured value. It's null if there was nothing to measure, and the goal is then not met. */
  readonly value: number | null;
  readonly isMet: boolean;
  /**
   * For a goal that isn't met, the moment to watch, in simulated µs: the first wrong result, or the start of the second
   * with the most bad requests. It's null if no moment stands out, as with cost.
   */
  readonly at: Micros | null;
  /** A sentence about the first wrong result, if a checker has one. */
  readonly example: string | null;
}

/** Describes a result's measured value, such as “0.6% failed” or “3 lost writes.” */
export function describeValue({ goal, value }: Pick<GoalResult, "goal" | "value">): string {
  return value === null ? "Nothing to measure" : MEASURES[goal.measure](value);
}
