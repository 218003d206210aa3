/** Describes how the callers, gateways, services, and their messages are drawn. */
import {
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  createRenderer,
  numberOf,
  requestStyles,
  ruleOn,
  type ClientContext,
  type ClientReply,
  type LegendEntry,
  type NodeView,
  type QueueContext,
  type Request,
  type Response,
} from "#sdk";
import { API_KEYS, isIssued, type ApiRequest } from "./api.ts";
import type { Bot } from "./callers.ts";
import { logEvents } from "./text.ts";
import { RATE_LIMIT, type Gateway } from "./gateway.ts";

type Status = Pick<NodeView, "caption" | "severity">;

/** Returns the client in a forwarded request's ID, such as `films.alice.3`. */
const clientOf = ({ id }: Pick<Request, "id">): string => id.split(".")[1]!;

/** Returns the word that gives a request its color. All clients without a valid key share one. */
const inkOf = (client = ""): string => (client in API_KEYS ? client : "invalid key");
const byClient = (request: Pick<Request, "id">) => ({ value: inkOf(clientOf(request)) });

const error = { glyph: "cross", tone: "traitor", label: "error", legend: "Error status" } as const;
const styles = {
  Request: { ...requestStyles.Request, label: "request", varies: byClient },
  Response: { ...requestStyles.Response, label: "200 OK", tone: "client" as const },
  ClientRequest: {
    ...requestStyles.Request,
    label: ({ operation, apiKey }: ApiRequest) =>
      isIssued(apiKey) ? `“/${operation.key}”` : `key ${apiKey}`,
    varies: ({ apiKey }: ApiRequest) => ({
      value: inkOf(Object.entries(API_KEYS).find(([, key]) => key === apiKey)?.[0]),
    }),
  },
  ClientReply: {
    ...requestStyles.Response,
    tone: "client" as const,
    label: ({ ok, value }: ClientReply) => (ok ? String(value) : String(value).slice(0, 3)),
    varies: ({ ok }: ClientReply) => (ok ? {} : { glyph: error.glyph, tone: error.tone }),
  },
};
const message = createMessageRenderer<Request | Response>(styles);

const bot = { role: "client", tone: "candidate", shape: "rounded", legend: "bot" } as const;
const gateway = { role: "gateway", tone: "leader", shape: "hexagon", legend: "gateway" } as const;
const service = { role: "service", tone: "follower", shape: "square", legend: "service" } as const;

/** Describes the canary release if there is one, and otherwise the limiter's state as of its last request. */
function gatewayStatus(node: Gateway): Status {
  const { weight, parameters, latest } = node;
  if (parameters["canary"] !== "0%")
    return weight
      ? { caption: `canary ${weight}%` }
      : { caption: "rolled back", severity: "warning" };
  if (!latest || !ruleOn(node, RATE_LIMIT)) return {};
  const limit = numberOf(parameters["limit"]);
  return {
    caption:
      parameters["limiter"] === "bucket"
        ? `${latest.client}: ${Math.floor(latest.left)} left`
        : `${latest.client}: ${limit - latest.left} of ${limit}`,
    severity: latest.left < 1 ? "warning" : "plain",
  };
}

/** The number of requests that a service handles during the gateway's timeout. */
const FULL_QUEUE = 100;

function serviceStatus({ queue, served: [job] }: QueueContext): Status {
  if (!job) return { caption: "idle" };
  const severity = queue.length > FULL_QUEUE ? "bad" : "plain";
  const position = queue.findIndex((waiting) => clientOf(waiting) === "alice");
  if (position >= 0) return { caption: `alice is #${position + 1}`, severity };
  return { caption: severity === "bad" ? "overloaded" : "busy", severity };
}

export const renderers = {
  client: createRenderer<ClientContext>({
    body: "user",
    room: {},
    request: ({ key, value }) => `get ${key ?? String(value)}`,
    answer({ operation, value, data }) {
      const [, code, name] = /^(\d{3}) (.+)/.exec(String(value ?? data?.["reason"])) ?? [];
      if (code === undefined) return { note: undefined };
      if (code === "200")
        return {
          text: operation.key === "tickets" ? "Got a ticket!" : "Got the films",
          note: "200 OK",
        };
      // The full name of status 429 doesn't fit in a bubble on a phone.
      return { text: code, note: code === "429" ? "Too Many" : name };
    },
    stateStyles: { idle: clientStyle, busy: clientStyle },
    logEvents,
    message,
    view: ({ last, target, operation }, stateName) => ({
      ...(last && { caption: typeof last.value === "string" ? last.value : "no response" }),
      ...(stateName !== "idle" && {
        caption: operation?.key === "tickets" ? "One ticket, please" : "What’s playing?",
      }),
      fields: inMemory(["gateway", target, "The gateway that it sends requests to."]),
    }),
  }),
  bot: createRenderer<Bot>({
    body: "server",
    room: { rows: 1, status: 0 },
    stateStyles: { idle: bot, sending: bot },
    logEvents,
    message,
    view: ({ sent }) => ({
      caption: `${sent} sent`,
      rows: [{ value: inkOf("bot"), text: `${sent} sent` }],
      fields: inMemory({ sent }),
    }),
  }),
  gateway: createRenderer<Gateway>({
    body: "gateway",
    room: { bucket: true, rows: 1 },
    stateStyles: { stable: gateway, canary: { ...gateway, ring: "analysis" } },
    logEvents,
    message,
    view(node) {
      const { parameters, pending, forwarded, latest } = node;
      const size = numberOf(parameters["limit"]);
      const hasBucket = ruleOn(node, RATE_LIMIT) && parameters["limiter"] === "bucket";
      return {
        ...gatewayStatus(node),
        ...(hasBucket && { bucket: { tokens: latest?.left ?? size, size } }),
        rows: [{ value: "request", text: `${forwarded} let in` }],
        fields: inMemory(
          ["forwarded", forwarded, "Requests that it has sent to a service since it started."],
          ["pending", pending.length, "Forwarded requests that are waiting for a response."],
        ),
      };
    },
  }),
  service: createRenderer<QueueContext>({
    body: "server",
    room: { threads: 1, queue: FULL_QUEUE },
    stateStyles: { idle: service, busy: service },
    logEvents,
    message,
    view(node) {
      const { queue, served } = node;
      const inks = (jobs: typeof served) =>
        jobs.flatMap((job) => (job ? inkOf(clientOf(job)) : []));
      return {
        ...serviceStatus(node),
        overloaded: queue.length > FULL_QUEUE,
        threads: [{ size: served.length, busy: inks(served) }],
        queue: { length: queue.length, items: inks(queue.slice(0, FULL_QUEUE)) },
        fields: inMemory({ waiting: queue.length }),
      };
    },
  }),
};

export const legend: readonly LegendEntry[] = [
  { label: "from alice", tone: "plain", value: inkOf("alice") },
  { label: "from bot", tone: "plain", value: inkOf("bot") },
  ...createLegend([{ client: clientStyle, bot, gateway, service }], { ...styles, error }),
];
