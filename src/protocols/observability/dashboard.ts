/** Draws the evidence. Every figure uses only what the collector has received. */
import {
  MILLISECOND,
  nodeSelectors,
  figureMetric,
  SECOND,
  valueColor,
  type Figure,
  type TableCell,
  type Waterfall,
  type World,
} from "#sdk";
import { latestLines, total, type Collector, type Trace } from "./collector.ts";
import { FRONT, SERVICES } from "./shop.ts";
import { isBad, formatId, traceInk, type Span } from "./telemetry.ts";

const collectors = nodeSelectors<Collector>("collector");

/** Creates a figure that draws what the collector knows, and nothing while it is down. */
export const panel = (id: string, draw: (ops: Collector, world: World) => Figure) =>
  figureMetric(id, (world) => {
    const ops = collectors.getContext(collectors.one(world));
    return ops ? draw(ops, world) : null;
  });

/** Orders a trace's spans so that each follows its parent. A span whose parent is missing goes at the top level. */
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

type Kind = "good" | "bad";

/** Returns the trace of the latest good or bad order. */
export const latestTrace = ({ traces }: Collector, kind: Kind): Trace | undefined =>
  traces.findLast((spans) =>
    spans.some((span) => span.service === FRONT && isBad(span) === (kind === "bad")),
  );

/** Returns whether the collector is running and has the trace of a bad order. */
export function hasEvidence(world: World): boolean {
  const ops = collectors.getContext(collectors.one(world));
  return !!ops && latestTrace(ops, "bad") !== undefined;
}

function waterfallOf(ops: Collector, kind: Kind): Waterfall {
  const trace = latestTrace(ops, kind);
  const spans = rowsOf(trace ?? []);
  return {
    type: "waterfall",
    title: `A ${kind} order${trace ? `: trace ${formatId(trace[0]!.trace)}` : ""}`,
    length: Math.max(0.1 * SECOND, ...spans.map(({ start, duration }) => start + duration)),
    spans,
    ...(!trace && { below: "No trace of one so far." }),
  };
}

const waterfall = (kind: Kind) => panel(kind, (ops) => waterfallOf(ops, kind));

/** The lab's key figure: the latest bad order while orders are going wrong, and otherwise the latest good one. */
export const currentTrace = panel("trace", (ops) =>
  waterfallOf(ops, total(ops, FRONT, "bad") > 0 ? "bad" : "good"),
);

const formatMs = (time: number): string => `${Math.round(time / MILLISECOND)}`;

const countCell = (n: number, tone: "traitor" | "leader") =>
  ({ text: `${n}`, tone: n > 0 ? tone : "plain" }) as const;

function metricsOf(ops: Collector): Figure {
  const row = (label: string, cell: (id: string) => TableCell) => ({
    label,
    cells: SERVICES.map(cell),
  });
  const calls = (id: string) => total(ops, id, "calls");
  const errors = (id: string) => total(ops, id, "errors");
  const rows = [
    row("calls", (id) => ({ text: `${calls(id)}` })),
    row("errors", (id) => countCell(errors(id), "traitor")),
    // The objective is about whole orders, so only the front service counts slow calls.
    row("slow", (id) =>
      id === FRONT ? countCell(total(ops, id, "bad") - errors(id), "leader") : { text: "–" },
    ),
    row("mean ms", (id) => ({
      text: calls(id) ? formatMs(total(ops, id, "time") / calls(id)) : "–",
    })),
  ];
  return { type: "table", title: "Metrics for the last 10 s", columns: SERVICES, rows };
}

/** A collector that isn't running can't move its window, so its numbers would no longer be those of the last 10 s. */
const metrics = figureMetric("metrics", (world) => {
  const node = collectors.one(world);
  if (node.status === "up") return metricsOf(collectors.getContext(node)!);
  return {
    type: "table",
    title: `The collector is ${node.status === "paused" ? "paused" : "down"}.`,
    rows: [],
  };
});

const logs = panel("logs", (ops) => ({
  type: "log",
  title: "Latest log lines",
  lines: latestLines(ops)
    .toSorted((a, b) => a.at - b.at)
    .map((it) => ({ ...it, tag: formatId(it.trace), epoch: valueColor(traceInk(it.trace)) })),
  ...(ops.lines.length === 0 && { below: "None so far." }),
}));

export const panels = [metrics, waterfall("bad"), logs, waterfall("good")];
