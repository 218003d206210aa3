/** Two customers, a shop made of five services, and a collector. The seed picks the buggy service and its bug. */
import {
  clientTimers,
  defineClient,
  lesson,
  MILLISECOND,
  SECOND,
  DEFAULT_FAULTS,
  clientsServed,
  groupFault,
  type ClientConfig,
  type Settings,
} from "#sdk";
import { collector } from "../../protocols/observability/collector.ts";
import { pictures } from "../../protocols/observability/evidence.ts";
import { lastTraces } from "../../protocols/observability/close-ups.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { currentTrace, panels } from "../../protocols/observability/dashboard.ts";
import { parameters, rules } from "../../protocols/observability/text.ts";
import { childNames, presets } from "./text.ts";
import { lab } from "./lab.ts";
import {
  blame,
  collected,
  incident,
  sampling,
  verdict,
} from "../../protocols/observability/metrics.ts";
import { oneTrace, wholeTraces } from "../../protocols/observability/invariants.ts";
import { rooms } from "../../protocols/observability/rooms.ts";
import { shopService } from "../../protocols/observability/service.ts";
import {
  CALLS,
  EMBLEMS,
  faultOf,
  FRONT,
  OPS,
  SERVICES,
  type Fault,
} from "../../protocols/observability/shop.ts";
import { legend, renderers } from "../../protocols/observability/view.ts";

const customer = defineClient({
  initialState: () => ({}),
  servers: () => [FRONT],
  nextOperation: () => ({ f: "order" }),
});

/** Customers never retry, because the overall timeout is shorter than the timeout for one attempt. */
const config: ClientConfig = {
  servers: "service",
  thinkLow: 100 * MILLISECOND,
  thinkHigh: 400 * MILLISECOND,
  timeout: 4 * SECOND,
  attempt: 5 * SECOND,
  retry: SECOND,
};

function shopWith(fault: Fault | null) {
  const dashboard = [verdict(fault), ...panels, lastTraces, sampling];
  const nodes = [
    ...["c1", "c2"].map((id) => ({ id, kind: "client", behavior: customer, config })),
    ...SERVICES.map((id) => ({
      id,
      kind: id === "db" ? "database" : "service",
      behavior: shopService,
      config: fault?.[0] === id ? fault[1] : null,
    })),
    { id: OPS, kind: "collector", behavior: collector },
  ];
  const metrics = [
    ...dashboard,
    collected,
    incident(fault),
    blame(fault),
    currentTrace,
    ...pictures,
    ...rooms,
  ];
  return { nodes, metrics, dashboard: dashboard.map(({ id }) => id) };
}

const sendsTo = (from: string, to: string): boolean =>
  from in CALLS ? to === OPS || CALLS[from]!.includes(to) : to === FRONT;

const hasBug = ({ parameters }: Settings): boolean => parameters["fault"] !== "none";

/**
 * Every order needs all five services, but not the collector. A bug makes orders slower, which leaves less time for
 * messages, and it can make several in a row fail.
 */
const ordersServed = clientsServed({
  within: (settings) => (hasBug(settings) ? 5 * config.timeout : config.timeout + SECOND),
  blockedBy: (world, client) =>
    groupFault(world, [...SERVICES, client], {
      maxDelay: (hasBug(world.settings) ? 100 : 300) * MILLISECOND,
    }),
});

export const scenario = lesson({
  id: "observability",
  emblems: {
    ...EMBLEMS,
    collector: "magnifying-glass-tilted-left",
  },
  ...shopWith(faultOf(1)),
  variant: ({ fault }, seed) => shopWith(fault === "none" ? null : faultOf(seed)),
  variantUsesSeed: true,
  links: ({ id: a }, { id: b }) =>
    sendsTo(a, b) || sendsTo(b, a) ? { latency: { type: "fixed", value: 40 * MILLISECOND } } : null,
  layout: {
    c1: { x: 0.06, y: 0.2 },
    c2: { x: 0.06, y: 0.85 },
    web: { x: 0.3, y: 0.52 },
    cart: { x: 0.5, y: 0.18 },
    db: { x: 0.92, y: 0.18 },
    pay: { x: 0.5, y: 0.86 },
    bank: { x: 0.92, y: 0.86 },
    ops: { x: 0.71, y: 0.52 },
  },
  portrait: {
    c1: { x: 0, y: 0 },
    c2: { x: 0, y: 1 },
    web: { x: 0.1, y: 0.5 },
    cart: { x: 0.5, y: 0 },
    db: { x: 1, y: 0 },
    pay: { x: 0.5, y: 1 },
    bank: { x: 1, y: 1 },
    ops: { x: 0.8, y: 0.5 },
  },
  board: { figure: "trace", side: "below" },
  names: {
    c1: "Alice",
    c2: "Bob",
    web: "Web",
    cart: "Cart",
    db: "Database",
    pay: "Payments",
    bank: "Bank",
    ops: "Collector",
  },
  childNames,
  parameters,
  childFaces: { girl: ["Carla", "Dot", "Bea", "Boss"], boy: ["Wally", "Pete"] },
  lab,
  rules,
  violations: {
    "one-trace": ["One order got several trace IDs", "One pizza got different tags!"],
    "whole-traces": ["Only part of a trace was kept", "Some of a pizza’s notes are missing!"],
  },
  monitors: [oneTrace, wholeTraces, ordersServed],
  operations: [{ f: "order", label: "order", arguments: [] }],
  timers: [...clientTimers, "work", "timeout", "report", "tick"],
  faults: { ...DEFAULT_FAULTS, stall: true },
  renderers,
  legend,
  presets,
  recovery: 3 * SECOND,
  counterexamples,
});
