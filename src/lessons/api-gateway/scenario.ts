/** Two apps and a bot call a movie theater's services through one or more gateways. */
import {
  clientTimers,
  lesson,
  MILLISECOND,
  defineQueueServer,
  SECOND,
  DEFAULT_FAULTS,
  numberOf,
  type NodeSpec,
  type QueueConfig,
} from "#sdk";
import { API_KEYS, CANARY, ROUTES, STABLE } from "../../protocols/api-gateway/api.ts";
import { appConfig, appNode, botNode } from "../../protocols/api-gateway/callers.ts";
import { intruders, rejected, versions } from "../../protocols/api-gateway/close-ups.ts";
import { firstRequests } from "../../protocols/api-gateway/first-requests.ts";
import { aggregation, lobby, theater } from "../../protocols/api-gateway/theater.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/api-gateway/text.ts";
import { presets } from "./text.ts";
import { gatewayNode } from "../../protocols/api-gateway/gateway.ts";
import { examples } from "../../protocols/api-gateway/examples.ts";
import { lab } from "./lab.ts";
import { allowance, backlog, worst } from "../../protocols/api-gateway/metrics.ts";
import { onlyKnownClients, withinLimit } from "../../protocols/api-gateway/invariants.ts";
import { appsServed } from "../../protocols/api-gateway/progress.ts";
import { legend, renderers } from "../../protocols/api-gateway/view.ts";

const service = {
  kind: "service",
  behavior: defineQueueServer((node) =>
    node.id === CANARY && node.parameters["release"] === "buggy" ? 0.001 : 1,
  ),
  config: { workers: 1, service: 10 * MILLISECOND } satisfies QueueConfig,
};
const SERVICES = ["tickets", STABLE, CANARY];
const DOORKEEPERS = ["Gus", "Gail", "Greg", "Gina", "Glen", "Gwen"];

function column(x: number, ids: readonly string[]) {
  const gap = Math.min(0.32, 0.78 / (ids.length - 1));
  return Object.fromEntries(
    ids.map((id, i) => [id, { x, y: 0.46 + gap * (i - (ids.length - 1) / 2) }]),
  );
}

const withGateways = (ids: readonly string[]) => ({
  nodes: [
    { id: "alice", kind: "client", behavior: appNode, config: appConfig(API_KEYS.alice) },
    { id: "eve", kind: "client", behavior: appNode, config: appConfig("1234") },
    { id: "bot", kind: "bot", behavior: botNode },
    ...ids.map((id): NodeSpec => ({ id, kind: "gateway", behavior: gatewayNode })),
    ...SERVICES.map((id): NodeSpec => ({ id, ...service })),
  ],
  layout: {
    ...column(0.12, ["alice", "bot", "eve"]),
    ...column(0.45, ids),
    ...column(0.86, SERVICES),
  },
  portrait: {
    alice: { x: 0, y: 0 },
    eve: { x: 1, y: 0 },
    bot: { x: 0, y: 0.3 },
    ...Object.fromEntries(ids.map((id, i) => [id, { x: 0.2, y: 0.6 + (0.4 * i) / ids.length }])),
    tickets: { x: 1, y: 0.35 },
    [STABLE]: { x: 1, y: 0.68 },
    [CANARY]: { x: 1, y: 1 },
  },
  names: {
    alice: "Alice",
    eve: "Eve",
    bot: "Bot",
    tickets: "Tickets",
    [STABLE]: "Films",
    [CANARY]: "Films v2",
    ...Object.fromEntries(
      ids.map((id, i) => [id, ids.length > 1 ? `Gateway ${i + 1}` : "Gateway"]),
    ),
  },
  childNames: {
    "The Great Gateway": "The Magic Door",
    bot: "Robot",
    tickets: "Ticket desk",
    [STABLE]: "Movies",
    Films: "Movies",
    [CANARY]: "New desk",
    ...Object.fromEntries(ids.map((id, i) => [id, DOORKEEPERS[i]!])),
    "200 OK": "Here you go!",
    "401": "Stop!",
    Unauthorized: "Fake card",
    "429": "Wait!",
    "504": "Sorry!",
    "Gateway Timeout": "Too slow",
    authenticate: "card check",
    "rate limit": "question limit",
    "rate-limited": "told to wait",
    "rejected keys": "fake cards",
    "Results by version": "How the questions went",
    "Valid keys": "Club cards",
    tokens: "coins",
    initial: "old",
    "Foiled!": "Oh, bolts!",
    "Who gets past the API gateway?": "The movie club",
    "gets 90%": "most",
    "gets 10%": "a few",
    "gets 100%": "all",
    Window: "Page",
    "Where each path goes": "Which desk?",
    [API_KEYS.alice]: "real",
    [API_KEYS.bot]: "real",
    "1234": "a fake",
    "“/films”": "movies",
    "“/tickets”": "tickets",
    "Who gets into the theater?": "The movie club",
    "both services": "both desks",
    floods: "runs to",
    "No key check!": "No card check!",
    "90%": "most",
    "10%": "a few",
    "100%": "all",
    "no results yet": "no answers yet",
    "rolled back": "closed",
    "Got the films": "Movie list!",
    "emblem key": "identification-card",
    "Rate limit": "Question limit",
  },
});

export const scenario = lesson({
  id: "api-gateway",
  emblems: {
    bot: "robot",
    tickets: "ticket",
    films: "clapper-board",
    films2: "clapper-board",
  },
  ...withGateways(["g1"]),
  variant: ({ gateways }) =>
    withGateways(Array.from({ length: numberOf(gateways) }, (_, i) => `g${i + 1}`)),
  links: (from, to) =>
    (from.kind === "gateway") === (to.kind === "gateway")
      ? null
      : { latency: { type: "uniform", low: 80 * MILLISECOND, high: 120 * MILLISECOND } },
  parameters,
  childFaces: { girl: ["Gail", "Gina", "Gwen"], boy: ["Gus", "Greg", "Glen"] },
  lab,
  rules,
  presets,
  violations: {
    "only-known-clients": [
      "A request got in without a valid key",
      "Someone got in without a real card!",
    ],
    "within-limit": ["One client got too many requests in", "One guest asked too many questions!"],
  },
  monitors: [onlyKnownClients, withinLimit, appsServed],
  metrics: [
    worst,
    allowance,
    backlog,
    intruders,
    versions,
    rejected,
    theater,
    lobby,
    firstRequests,
    aggregation,
    ...examples,
  ],
  dashboard: ["allowance", "worst", "versions"],
  operations: [{ f: "request", label: "request", arguments: ["key"] }],
  keys: [...Object.keys(ROUTES), "admin"],
  timers: [...clientTimers, "nextRequest", "timeout", "analysis", "serviceTime"],
  recovery: 5 * SECOND,
  faults: { ...DEFAULT_FAULTS, stall: true },
  renderers,
  legend,
  counterexamples,
});
