/** What services record of their work: spans (Sigelman et al. 2010, §2.1), counters and log lines. */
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

/** Off: calls carry no trace context. */
export const PROPAGATE = "propagate-context";
/** Off: each service decides by itself whether it keeps its span. */
export const WHOLE = "sample-whole-traces";

/** What a call carries, as W3C's `traceparent` does. Ids are 32 random bits. */
export interface TraceContext {
  readonly trace: number;
  readonly span: number;
  readonly sampled: boolean;
}

/** One service's part in one order. `start` is by its wall clock, `duration` by its monotonic one. */
export interface Span extends TraceContext {
  readonly parent: number | null;
  readonly service: NodeId;
  readonly start: Micros;
  readonly duration: Micros;
  readonly failed: boolean;
}

/** `at` is by the wall clock of its node. */
export interface LogLine {
  readonly at: Micros;
  readonly node: NodeId;
  readonly trace: number;
  readonly level: "warn" | "error";
  readonly text: string;
}

/** Of all calls, sampled or not. `bad`: failed or too slow. `time`: their durations added up, in µs. */
export type Counters = Readonly<Record<"calls" | "errors" | "bad" | "time", number>>;

/** What a service has recorded since its last report. `sent`, by its monotonic clock, tells reports apart. */
export interface Report {
  readonly type: "Report";
  readonly sent: Micros;
  readonly counters: Counters;
  readonly spans: readonly Span[];
  readonly lines: readonly LogLine[];
}

/** The objective: at most the share `budget` of orders fails or takes longer than `within`. */
export const SLO = { within: SECOND, budget: 0.01 };

export const isBad = ({ failed, duration }: Span): boolean => failed || duration > SLO.within;

export const countersOf = (spans: readonly Span[]): Counters => ({
  calls: spans.length,
  errors: spans.filter(({ failed }) => failed).length,
  bad: spans.filter(isBad).length,
  time: spans.reduce((sum, { duration }) => sum + duration, 0),
});

/** The sampling rate, 0 to 1. */
export const rateIn = ({ parameters }: Settings): number => numberOf(parameters["sampling"]);

/** The context of a new span. Without a parent it begins a new trace. */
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

/** An id as people see it, by its last four digits: `#3fa9`. */
export const formatId = (id: number): string => `#${id.toString(16).padStart(4, "0").slice(-4)}`;
