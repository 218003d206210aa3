/** Two apps and a bot call a cinema’s services through one gateway, or two. */
import type { NodeSpec } from "../../kernel/scenario.ts";
import { MILLISECOND, SECOND } from "../../kernel/time.ts";
import { clientTimers } from "../../protocols/workload.ts";
import { lesson, USUAL_FAULTS } from "../../protocols/lesson.ts";
import { queueNode, type QueueConfig } from "../../protocols/request-queue.ts";
import { API_KEYS, CANARY, ROUTES, STABLE } from "./api.ts";
import { appConfig, appNode, botNode } from "./callers.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { parameters } from "./en/knobs.ts";
import { presets } from "./en/presets.ts";
import { rules } from "./en/rules.ts";
import { gatewayNode } from "./gateway.ts";
import { lab } from "./lab.ts";
import { allowance, issued, routes, versions, worst } from "./meters.ts";
import { onlyKnownClients, withinLimit } from "./promise.ts";
import { legend, renderers } from "./view.ts";

const service = {
  kind: "service",
  behavior: queueNode((node) =>
    node.id === CANARY && node.parameters["release"] === "buggy" ? 0.001 : 1,
  ),
  config: { workers: 1, service: 10 * MILLISECOND } satisfies QueueConfig,
};
const SERVICES = ["tickets", STABLE, CANARY];

const column = (x: number, ids: readonly string[]) =>
  Object.fromEntries(ids.map((id, i) => [id, { x, y: 0.46 + 0.32 * (i - (ids.length - 1) / 2) }]));

const withGateways = (ids: readonly string[]) => ({
  nodes: [
    { id: "alice", kind: "client", behavior: appNode, config: appConfig(API_KEYS.alice) },
    { id: "eve", kind: "client", behavior: appNode, config: appConfig("1234") },
    { id: "bot", kind: "bot", behavior: botNode },
    ...ids.map((id): NodeSpec => ({ id, kind: "gateway", behavior: gatewayNode })),
    ...SERVICES.map((id): NodeSpec => ({ id, ...service })),
  ],
  layout: {
    ...column(0.14, ["alice", "bot", "eve"]),
    ...column(0.44, ids),
    ...column(0.74, SERVICES),
  },
});

export const scenario = lesson({
  id: "api-gateway",
  ...withGateways(["g1"]),
  variant: ({ gateways }) => withGateways(gateways === "2" ? ["g1", "g2"] : ["g1"]),
  links: (from, to) =>
    (from.kind === "gateway") === (to.kind === "gateway")
      ? null
      : { latency: { type: "uniform", low: 80 * MILLISECOND, high: 120 * MILLISECOND } },
  parameters,
  lab,
  rules,
  presets,
  monitors: [onlyKnownClients, withinLimit],
  metrics: [worst, routes, issued, allowance, versions],
  dashboard: ["allowance", "worst", "versions"],
  operations: [{ f: "request", label: "request", arguments: ["key"] }],
  keys: [...Object.keys(ROUTES), "admin"],
  timers: [...clientTimers, "nextRequest", "timeout", "analysis", "serviceTime"],
  recovery: 5 * SECOND,
  faults: { ...USUAL_FAULTS, stall: true },
  renderers,
  legend,
  counterexamples,
});
