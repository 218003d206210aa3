/** How the shop shows. Nothing here tells a faulty service from a healthy one, or an error from another answer: that is left to the telemetry. */
import {
  clientRenderer,
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  createRenderer,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { ALERT, burnRate, total, type Collector } from "./collector.ts";
import { logEvents } from "./text.ts";
import type { Service, ShopMessage } from "./service.ts";
import { CALLS, FRONT } from "./shop.ts";
import { formatId } from "./telemetry.ts";

const messages: MessageStyles<ShopMessage> = {
  Call: {
    glyph: "triangle",
    tone: "follower",
    legend: "call",
    label: ({ context }) => (context ? `call ${formatId(context.trace)}` : "call"),
    varies: ({ context }) => ({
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
    label: "answer",
    legend: "answer, good or bad",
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
  alerting: { role: "alert", tone: "candidate", shape: "hexagon", legend: "collector, alerting" },
} satisfies Record<string, StateStyle>;

export const renderers = {
  client: clientRenderer(message),
  service: {
    ...createRenderer<Service>({
      body: "server",
      stateStyles: { idle: service, serving: service },
      logEvents,
      message,
      view: ({ id, jobs, settings }) => ({
        fields: inMemory({
          calls: CALLS[id]!.join(", then ") || "no other service",
          "open spans": jobs.length,
          version: settings.parameters["culprit"] === id ? "rolled back" : "new",
        }),
      }),
    }),
    // The length of this timer would give a slow service away.
    randomTimers: { work: "finish its work" },
  },
  collector: createRenderer<Collector>({
    body: "server",
    stateStyles: collectorStyles,
    logEvents,
    message,
    view(ops, stateName) {
      const [short, long] = [burnRate(ops), burnRate(ops, ALERT.long)];
      return {
        ...(stateName === "alerting" && {
          caption: short === null ? "no data" : `burn rate ${short}`,
        }),
        fields: inMemory({
          orders: `${total(ops, FRONT, "bad")} of ${total(ops, FRONT, "calls")} bad in 10 s`,
          "burn rate, 10 s": short,
          "burn rate, 30 s": long,
          traces: ops.traces.length,
        }),
      };
    },
  }),
};

export const legend = createLegend(
  [{ clientLook: clientStyle, service }, collectorStyles],
  messages,
);
