/**
 * The collector knows only what the services report. It groups spans by trace ID, and it alerts while the error budget
 * is burning too fast over both a long and a short window (The Site Reliability Workbook, chapter 5).
 */
import { protocol, SECOND, type Micros, type NodeId, type Received } from "#sdk";
import type { logEvents } from "./text.ts";
import { FRONT } from "./shop.ts";
import { SLO, type Counters, type LogLine, type Report, type Span } from "./telemetry.ts";

/** The windows in local µs, and the burn rate that both must exceed. */
export const ALERT = { long: 30 * SECOND, short: 10 * SECOND, rate: 10 };
const KEPT = { traces: 60, lines: 60 };

export type Trace = readonly Span[];

export interface Collector {
  /** The end of the alerting windows, on the collector's monotonic clock. */
  readonly time: Micros;
  /** When each service sent the last report that was accepted. */
  readonly heard: Readonly<Record<NodeId, Micros>>;
  /** Each service's recent counters, with the times at which they arrived. */
  readonly counters: Readonly<Record<NodeId, readonly (Counters & { readonly at: Micros })[]>>;
  /** The most recent traces, oldest first. */
  readonly traces: readonly Trace[];
  /** The log lines that arrived last. Selecting them by timestamp would let one wrong clock hide lines. */
  readonly lines: readonly (LogLine & { readonly arrived: Micros })[];
}

/** Returns the sum of one of a service's counters over a window. */
export function total(
  { counters, time }: Collector,
  service: NodeId,
  counter: keyof Counters,
  window = ALERT.short,
): number {
  return (counters[service] ?? []).reduce(
    (sum, sample) => sum + (sample.at > time - window ? sample[counter] : 0),
    0,
  );
}

/** Returns the log lines that fit on a screen. */
export const latestLines = ({ lines }: Collector): Collector["lines"] => lines.slice(-6);

/** Returns the fraction of bad orders divided by the fraction that the SLO allows, or null if there were no orders. */
export function burnRate(ops: Collector, window = ALERT.short): number | null {
  const calls = total(ops, FRONT, "calls", window);
  return calls === 0 ? null : Math.round(total(ops, FRONT, "bad", window) / calls / SLO.budget);
}

const burnsFast = (ops: Collector): boolean =>
  [ALERT.short, ALERT.long].every((window) => (burnRate(ops, window) ?? 0) > ALERT.rate);

function withSpan(traces: readonly Trace[], span: Span): readonly Trace[] {
  const at = traces.findLastIndex(([first]) => first!.trace === span.trace);
  return at < 0 ? [...traces, [span]].slice(-KEPT.traces) : traces.with(at, [...traces[at]!, span]);
}

const { machine, action } = protocol<Report, typeof logEvents, Collector>()({
  initialContext: () => ({ time: 0, heard: {}, counters: {}, traces: [], lines: [] }),
  guards: {
    "is newer": ({ heard }, { from, sent }: Received<Report>) => sent > (heard[from] ?? -1),
    "budget burns fast": burnsFast,
    // Missing data doesn't end an alert.
    "budget burns slowly": (ops) => burnRate(ops) !== null && !burnsFast(ops),
  },
  delays: { tick: () => SECOND },
});

const collect = action((node, report: Received<Report>) => {
  const { from, monotonic: time } = report;
  const { heard, counters, traces } = node.context;
  const recent = (counters[from] ?? []).filter(({ at }) => at > time - ALERT.long);
  const lines = [
    ...node.context.lines,
    ...report.lines.map((line) => ({ ...line, arrived: time })),
  ];
  node.assign({
    time,
    heard: { ...heard, [from]: report.sent },
    counters: { ...counters, [from]: [...recent, { ...report.counters, at: time }] },
    traces: report.spans.reduce(withSpan, traces),
    lines: lines.toSorted((a, b) => a.arrived - b.arrived || a.at - b.at).slice(-KEPT.lines),
  });
});

const dropReport = action((node, { from }: Received<Report>) =>
  node.log("report-dropped", { from }),
);

const advanceWindows = action((node) => {
  node.assign({ time: node.monotonic });
  node.restartTimer("tick");
});

export const collector = machine({
  id: "collector",
  on: { Report: [{ guard: "is newer", actions: collect }, { actions: dropReport }] },
  after: { tick: { actions: advanceWindows } },
  initial: "quiet",
  states: {
    quiet: { always: { guard: "budget burns fast", target: "alerting" } },
    alerting: {
      entry: action((node) => node.log("alert-fired", { rate: burnRate(node.context)! })),
      exit: action((node) => node.log("alert-ended", {})),
      always: { guard: "budget burns slowly", target: "quiet" },
    },
  },
});
