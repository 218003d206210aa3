/** Two customers, a shop of five services and a collector. The seed decides which service has which bug. */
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
import counterexamples from "./counterexamples.json" with { type: "json" };
import { panels } from "../../protocols/observability/dashboard.ts";
import { parameters, rules } from "../../protocols/observability/text.ts";
import { presets } from "./text.ts";
import { lab } from "./lab.ts";
import { sampling, verdict } from "../../protocols/observability/metrics.ts";
import { oneTrace, wholeTraces } from "../../protocols/observability/invariants.ts";
import { shopService } from "../../protocols/observability/service.ts";
import {
  CALLS,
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

/** A customer gives up before it would ask again. */
const config: ClientConfig = {
  servers: "service",
  thinkLow: 100 * MILLISECOND,
  thinkHigh: 400 * MILLISECOND,
  timeout: 4 * SECOND,
  attempt: 5 * SECOND,
  retry: SECOND,
};

function shopWith(fault: Fault | null) {
  const metrics = [verdict(fault), ...panels, sampling];
  const nodes = [
    ...["c1", "c2"].map((id) => ({ id, kind: "client", behavior: customer, config })),
    ...SERVICES.map((id) => ({
      id,
      kind: "service",
      behavior: shopService,
      config: fault?.[0] === id ? fault[1] : null,
    })),
    { id: OPS, kind: "collector", behavior: collector },
  ];
  return { nodes, metrics, dashboard: metrics.map(({ id }) => id) };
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
  ...shopWith(faultOf(1)),
  variant: ({ fault }, seed) => shopWith(fault === "none" ? null : faultOf(seed)),
  variantUsesSeed: true,
  links: ({ id: a }, { id: b }) =>
    sendsTo(a, b) || sendsTo(b, a) ? { latency: { type: "fixed", value: 40 * MILLISECOND } } : null,
  layout: {
    c1: { x: 0.08, y: 0.3 },
    c2: { x: 0.08, y: 0.78 },
    web: { x: 0.28, y: 0.54 },
    cart: { x: 0.48, y: 0.25 },
    db: { x: 0.9, y: 0.25 },
    pay: { x: 0.48, y: 0.83 },
    bank: { x: 0.9, y: 0.83 },
    ops: { x: 0.69, y: 0.54 },
  },
  parameters,
  lab,
  rules,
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
