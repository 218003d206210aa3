/** Defines the telemetry that services record: spans (Sigelman et al. 2010, §2.1), counters, and log lines. */
import {
  drawAgain,
  happens,
  ruleOn,
  SECOND,
  numberOf,
  type Micros,
  type NodeId,
  type RandomValue,
  type Settings,
} from "#sdk";

/** If this rule is off, calls carry no trace context. */
export const PROPAGATE = "propagate-context";
/** If this rule is off, each service decides independently whether to keep its span. */
export const WHOLE = "sample-whole-traces";

/** The context that each call carries, like the W3C `traceparent` header. IDs are 32 random bits. */
export interface TraceContext {
  readonly trace: number;
  readonly span: number;
  readonly sampled: boolean;
}

/** One service's work on one order. `start` comes from its wall clock, and `duration` from its monotonic clock. */
export interface Span extends TraceContext {
  readonly parent: number | null;
  readonly service: NodeId;
  readonly start: Micros;
  readonly duration: Micros;
  readonly failed: boolean;
}

/** A log line. `at` comes from the wall clock of the node that wrote it. */
export interface LogLine {
  readonly at: Micros;
  readonly node: NodeId;
  readonly trace: number;
  readonly level: "warn" | "error";
  readonly text: string;
}

/** Totals over all calls, sampled or not. `bad` counts failed and slow calls, and `time` sums the durations in µs. */
export type Counters = Readonly<Record<"calls" | "errors" | "bad" | "time", number>>;

/** The telemetry that a service recorded since its last report. `sent` comes from its monotonic clock and orders the reports. */
export interface Report {
  readonly type: "Report";
  readonly sent: Micros;
  readonly counters: Counters;
  readonly spans: readonly Span[];
  readonly lines: readonly LogLine[];
}

/** The service level objective: at most the fraction `budget` of orders can fail or take longer than `within`. */
export const SLO = { within: SECOND, budget: 0.01 };

export const isBad = ({ failed, duration }: Span): boolean => failed || duration > SLO.within;

export const countersOf = (spans: readonly Span[]): Counters => ({
  calls: spans.length,
  errors: spans.filter(({ failed }) => failed).length,
  bad: spans.filter(isBad).length,
  time: spans.reduce((sum, { duration }) => sum + duration, 0),
});

/** Returns the sampling rate, from 0 to 1. */
export const rateIn = ({ parameters }: Settings): number => numberOf(parameters["sampling"]);

/** Returns the context of a new span. A span without a parent starts a new trace. */
export function childOf(
  parent: TraceContext | null,
  settings: Settings,
  random: RandomValue,
): TraceContext {
  const coin = happens(drawAgain(random, 1), rateIn(settings));
  return {
    trace: parent?.trace ?? drawAgain(random, 2),
    span: drawAgain(random, 3),
    sampled: parent && ruleOn(settings, WHOLE) ? parent.sampled : coin,
  };
}

/** Formats an ID as its last four hexadecimal digits, such as `#3fa9`. */
export const formatId = (id: number): string => `#${id.toString(16).padStart(4, "0").slice(-4)}`;

/** Returns the value whose color marks a trace. The prefix gives different colors to IDs that the lesson shows together. */
export const traceInk = (id: number): string => `45 ${formatId(id)}`;
