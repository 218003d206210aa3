/**
 * Describes how the shop is drawn. Nothing here marks the buggy service or a failed call between services, because the
 * learner has to find those in the telemetry.
 */
import {
  clientRenderer,
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  createRenderer,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { ALERT, burnRate, total, type Collector } from "./collector.ts";
import { logEvents } from "./text.ts";
import type { Service, ShopMessage } from "./service.ts";
import { CALLS, FRONT } from "./shop.ts";
import { formatId, traceInk } from "./telemetry.ts";

const messages: MessageStyles<ShopMessage> = {
  Call: {
    glyph: "triangle",
    tone: "follower",
    legend: "call",
    label: ({ context }) => (context ? `call ${formatId(context.trace)}` : "call"),
    varies: ({ context }) => ({
      ...(context && { value: traceInk(context.trace) }),
      fields: context
        ? inMemory({
            trace: formatId(context.trace),
            parent: formatId(context.span),
            sampled: context.sampled,
          })
        : [],
    }),
  },
  Answer: {
    glyph: "circle",
    tone: "follower",
    label: "response",
    legend: "response or error",
    varies: () => ({ fields: [] }),
  },
  Report: {
    glyph: "square",
    tone: "plain",
    label: "report",
    legend: "report",
    varies: ({ spans }) => ({ fields: inMemory({ spans: spans.length }) }),
  },
};
const message = createMessageRenderer(messages);

const service: StateStyle = {
  role: "service",
  tone: "follower",
  shape: "circle",
  legend: "service",
};
const collectorStyles = {
  quiet: { role: "collector", tone: "plain", shape: "square", legend: "collector" },
  alerting: { role: "alert", tone: "traitor", shape: "hexagon", legend: "collector, alerting" },
} satisfies Record<string, StateStyle>;

/** Returns the service's newest span that it hasn't reported yet. The row is dashed while the span is open. */
function spanRows({ jobs, ended }: Service): NonNullable<NodeView["rows"]> {
  const span = jobs.at(-1)?.context ?? ended.at(-1);
  if (!span) return [];
  const [id, value] = [formatId(span.trace), traceInk(span.trace)];
  if (!span.sampled)
    return [
      {
        value: "not kept",
        text: "not kept",
        pending: true,
        title: `Span dropped from trace ${id}`,
      },
    ];
  // Unlike a value, a row’s text gets the child’s names.
  return [{ value, text: id, pending: jobs.length > 0, title: `Span in trace ${id}` }];
}

const serviceRenderer = (body: "server" | "database"): NodeRenderer => ({
  ...createRenderer<Service>({
    body,
    room: { rows: 1 },
    stateStyles: { idle: service, serving: service },
    logEvents,
    message,
    view(context) {
      const { id, jobs, settings } = context;
      const isRolledBack = settings.parameters["culprit"] === id;
      return {
        rows: spanRows(context),
        ...(isRolledBack && { caption: "rolled back" }),
        fields: inMemory({
          calls: CALLS[id]!.join(", then ") || "no other service",
          "open spans": jobs.length,
          version: isRolledBack ? "rolled back" : "new",
        }),
      };
    },
  }),
  // Showing this timer's length would give away a slow service.
  randomTimers: { work: "finish its work" },
});

const answer: NonNullable<NodeRenderer["answer"]> = ({ outcome, data }) => {
  if (outcome === "unknown") return { text: "No answer", note: undefined };
  if (outcome !== "ok") return { text: "Order failed", note: undefined };
  return data?.["slow"] === true
    ? { service: "degraded", text: "Too slow", note: undefined }
    : { text: "Order placed", note: undefined };
};

export const renderers = {
  client: { ...clientRenderer(message), answer },
  service: serviceRenderer("server"),
  database: serviceRenderer("database"),
  collector: createRenderer<Collector>({
    body: "server",
    room: { rows: 1 },
    stateStyles: collectorStyles,
    logEvents,
    message,
    view(ops, stateName) {
      const [short, long] = [burnRate(ops), burnRate(ops, ALERT.long)];
      const orders = `${total(ops, FRONT, "bad")} of ${total(ops, FRONT, "calls")} bad`;
      const isAlerting = stateName === "alerting";
      const title = "Orders in the last 10 seconds";
      return {
        rows: short === null ? [] : [{ value: "order", text: orders, conflict: isAlerting, title }],
        ...(isAlerting && {
          caption: short === null ? "alert: no data" : `alert: burn rate ${short}`,
          severity: "bad",
        }),
        fields: inMemory({
          orders: `${orders} in 10 s`,
          "burn rate, 10 s": short,
          "burn rate, 30 s": long,
          traces: ops.traces.length,
        }),
      };
    },
  }),
};

export const legend = createLegend([{ client: clientStyle, service }, collectorStyles], messages);
