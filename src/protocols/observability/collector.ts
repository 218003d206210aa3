/**
 * The collector knows only what the services report. It groups spans by trace ID, and it alerts while the error budget is burning too
 * fast over both a long and a short window (The Site Reliability Workbook, chapter 5).
 */
import { protocol, SECOND, type Micros, type NodeId, type Received } from "#sdk";
import type { logEvents } from "./text.ts";
import { FRONT } from "./shop.ts";
import { SLO, type Counters, type LogLine, type Report, type Span } from "./telemetry.ts";

/** The windows in local µs, and the burn rate that both must exceed. */
export const ALERT = { long: 30 * SECOND, short: 10 * SECOND, rate: 10 };
const KEPT = { traces: 60, lines: 8 };

export type Trace = readonly Span[];

export interface Collector {
  /** Where the windows end, by its monotonic clock. */
  readonly time: Micros;
  /** When each service sent the last report that was accepted. */
  readonly heard: Readonly<Record<NodeId, Micros>>;
  /** Each service's last counters, with the time of their arrival. */
  readonly counters: Readonly<Record<NodeId, readonly (Counters & { readonly at: Micros })[]>>;
  /** The oldest first. */
  readonly traces: readonly Trace[];
  /** The last to arrive. If their timestamps chose them, a wrong clock would hide a service’s lines, or all others. */
  readonly lines: readonly (LogLine & { readonly arrived: Micros })[];
}

/** One counter of a service, added up over a window. */
export function total(
  { counters, time }: Collector,
  service: NodeId,
  what: keyof Counters,
  window = ALERT.short,
): number {
  return (counters[service] ?? []).reduce(
    (sum, sample) => sum + (sample.at > time - window ? sample[what] : 0),
    0,
  );
}

/** The share of bad orders, divided by the share that is allowed; null without orders. */
export function burnRate(ops: Collector, window = ALERT.short): number | null {
  const calls = total(ops, FRONT, "calls", window);
  return calls === 0 ? null : Math.round(total(ops, FRONT, "bad", window) / calls / SLO.budget);
}

const burns = (ops: Collector): boolean =>
  [ALERT.short, ALERT.long].every((window) => (burnRate(ops, window) ?? 0) > ALERT.rate);

function joined(traces: readonly Trace[], span: Span): readonly Trace[] {
  const at = traces.findLastIndex(([first]) => first!.trace === span.trace);
  return at < 0 ? [...traces, [span]].slice(-KEPT.traces) : traces.with(at, [...traces[at]!, span]);
}

const { machine, action } = protocol<Report, typeof logEvents, Collector>()({
  initialContext: () => ({ time: 0, heard: {}, counters: {}, traces: [], lines: [] }),
  guards: {
    "is newer": ({ heard }, { from, sent }: Received<Report>) => sent > (heard[from] ?? -1),
    "budget burns fast": burns,
    // Silence does not end an alert.
    "budget burns slowly": (ops) => burnRate(ops) !== null && !burns(ops),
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
    traces: report.spans.reduce(joined, traces),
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
