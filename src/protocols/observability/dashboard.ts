/** The evidence. Each figure is drawn from the collector's memory alone. */
import {
  MILLISECOND,
  nodeSelectors,
  figureMetric,
  SECOND,
  type Figure,
  type TableRow,
  type Waterfall,
} from "#sdk";
import { total, type Collector, type Trace } from "./collector.ts";
import { FRONT, SERVICES } from "./shop.ts";
import { isBad, formatId, type Span } from "./telemetry.ts";

const collectors = nodeSelectors<Collector>("collector");

const panel = (id: string, draw: (ops: Collector) => Figure) =>
  figureMetric(id, (world) => {
    const ops = collectors.getContext(collectors.one(world));
    return ops ? draw(ops) : null;
  });

/** Each span below its parent. One whose parent is missing stands at the top level. */
function rowsOf(trace: Trace): Waterfall["spans"] {
  const spans = trace.toSorted((a, b) => a.start - b.start);
  const rows = (
    { span, service, start, duration, failed }: Span,
    depth: number,
  ): Waterfall["spans"] => [
    { label: service, depth, start: start - spans[0]!.start, duration, failed },
    ...spans.filter(({ parent }) => parent === span).flatMap((child) => rows(child, depth + 1)),
  ];
  return spans
    .filter(({ parent }) => !spans.some(({ span }) => span === parent))
    .flatMap((root) => rows(root, 0));
}

const waterfall = (kind: "good" | "bad") =>
  panel(kind, ({ traces }) => {
    const fits = (span: Span) => span.service === FRONT && isBad(span) === (kind === "bad");
    const trace = traces.findLast((spans) => spans.some(fits));
    const spans = rowsOf(trace ?? []);
    return {
      type: "waterfall",
      title: `A ${kind} order${trace ? `: trace ${formatId(trace[0]!.trace)}` : ""}`,
      length: Math.max(0.1 * SECOND, ...spans.map(({ start, duration }) => start + duration)),
      spans,
      ...(!trace && { below: `ops has no trace of a ${kind} order.` }),
    };
  });

const faults = (n: number) => ({ text: `${n}`, tone: n > 0 ? "traitor" : "plain" }) as const;

function metricsOf(ops: Collector): Figure {
  const rows = SERVICES.map((label): TableRow => {
    const calls = total(ops, label, "calls");
    const mean = Math.round(total(ops, label, "time") / calls / MILLISECOND);
    const errors = total(ops, label, "errors");
    // The objective is about whole orders, so only the front has slow calls.
    const slow = label === FRONT ? faults(total(ops, label, "bad") - errors) : { text: "–" };
    const cells = [
      { text: `${calls}` },
      faults(errors),
      slow,
      { text: calls ? `${mean} ms` : "–" },
    ];
    return { label, cells };
  });
  const columns = ["calls", "errors", "slow", "mean time"];
  return { type: "table", title: "Metrics of the last 10 s", columns, rows };
}

/** A collector that isn't running can't move its window, so its numbers would no longer be those of the last 10 s. */
const metrics = figureMetric("metrics", (world) => {
  const node = collectors.one(world);
  if (node.status === "up") return metricsOf(collectors.getContext(node)!);
  return {
    type: "table",
    title: `ops is ${node.status === "paused" ? "paused" : "down"}.`,
    rows: [],
  };
});

const logs = panel("logs", ({ lines }) => ({
  type: "log",
  title: "The last log lines",
  lines: lines.toSorted((a, b) => a.at - b.at).map((it) => ({ ...it, tag: formatId(it.trace) })),
  ...(lines.length === 0 && { below: "None so far." }),
}));

const lastTraces = panel("traces", ({ traces }) => ({
  type: "table",
  title: "Spans in the last traces",
  columns: SERVICES,
  rows: traces.slice(-5).map((trace) => ({
    label: formatId(trace[0]!.trace),
    cells: SERVICES.map((id) => {
      const { length } = trace.filter(({ service }) => service === id);
      return length === 0 ? { text: "–", state: "open" } : { text: `${length}`, tone: "follower" };
    }),
  })),
}));

export const panels = [metrics, waterfall("bad"), logs, waterfall("good"), lastTraces];
