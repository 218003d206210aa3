/** How callers, gateways, services and their messages show. */
import {
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  queueDecorations,
  createRenderer,
  requestStyles,
  type ClientContext,
  type ClientReply,
  type QueueContext,
  type Request,
  type Response,
} from "#sdk";
import { isIssued, type ApiRequest } from "./api.ts";
import type { Bot } from "./callers.ts";
import { logEvents } from "./text.ts";
import type { Gateway } from "./gateway.ts";

const error = { glyph: "cross", tone: "traitor", label: "error", legend: "Error status" } as const;
const styles = {
  Request: { ...requestStyles.Request, label: "request" },
  Response: { ...requestStyles.Response, label: "200" },
  ClientRequest: {
    ...requestStyles.Request,
    label: ({ operation, apiKey }: ApiRequest) =>
      isIssued(apiKey) ? `/${operation.key}` : `key ${apiKey}`,
  },
  ClientReply: {
    ...requestStyles.Response,
    label: ({ value }: ClientReply) => String(value).slice(0, 3),
    varies: ({ ok }: ClientReply) => (ok ? {} : { glyph: error.glyph, tone: error.tone }),
  },
};
const message = createMessageRenderer<Request | Response>(styles);

const bot = { role: "client", tone: "candidate", shape: "rounded", legend: "bot" } as const;
const gateway = { role: "gateway", tone: "leader", shape: "hexagon", legend: "gateway" } as const;
const service = { role: "service", tone: "follower", shape: "square", legend: "service" } as const;

export const renderers = {
  client: createRenderer<ClientContext>({
    body: "user",
    stateStyles: { idle: clientStyle, busy: clientStyle },
    logEvents,
    message,
    view: ({ last, target }, stateName) => ({
      ...(last && { caption: typeof last.value === "string" ? last.value : "no answer" }),
      ...(stateName !== "idle" && { caption: "waits" }),
      fields: inMemory(["gateway", target, "Where it sends its requests."]),
    }),
  }),
  bot: createRenderer<Bot>({
    body: "server",
    stateStyles: { idle: bot, sending: bot },
    logEvents,
    message,
    view: ({ sent }) => ({ caption: `${sent} sent`, fields: inMemory({ sent }) }),
  }),
  gateway: createRenderer<Gateway>({
    body: "gateway",
    stateStyles: { stable: gateway, canary: { ...gateway, ring: "analysis" } },
    logEvents,
    message,
    view: ({ weight, parameters, pending, forwarded }) => ({
      caption: `${forwarded} passed`,
      ...(parameters["canary"] !== "0%" && {
        caption: weight ? `canary ${weight} %` : "rolled back",
      }),
      fields: inMemory(["pending", pending.length, "Forwarded requests without an answer."]),
    }),
  }),
  service: createRenderer<QueueContext>({
    body: "server",
    stateStyles: { idle: service, busy: service },
    logEvents,
    message,
    view: (node) => ({
      ...queueDecorations(node, 1),
      fields: inMemory({ waiting: node.queue.length }),
    }),
  }),
};

export const legend = createLegend([{ clientLook: clientStyle, bot, gateway, service }], {
  ...styles,
  error,
});
