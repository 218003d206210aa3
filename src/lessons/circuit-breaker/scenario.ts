/**
 * Circuit breaker: three callers with users of their own and one server that they all need. Retries keep an overload alive when its
 * cause is long gone; breakers, a retry budget and jitter are what callers can do about it.
 */
import { lesson, SECOND, uniformMs, DEFAULT_FAULTS, type NodeId, type Position } from "#sdk";
import * as invariants from "../../protocols/circuit-breaker/invariants.ts";
import { loadAndGoodput } from "../../protocols/circuit-breaker/metrics.ts";
import {
  callerConfig,
  callingNodes,
  callingTimers,
} from "../../protocols/circuit-breaker/nodes.ts";
import { usersServed } from "../../protocols/circuit-breaker/progress.ts";
import { callingLegend, callingRenderers } from "../../protocols/circuit-breaker/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { faultPresets } from "./presets.ts";
import { parameters, rules } from "./text.ts";
import { lab } from "./lab.ts";

const layout: Readonly<Record<NodeId, Position>> = {
  c1: { x: 0.14, y: 0.18 },
  c2: { x: 0.5, y: 0.14 },
  c3: { x: 0.86, y: 0.18 },
  s1: { x: 0.5, y: 0.74 },
};

export const scenario = lesson({
  id: "circuit-breaker",
  nodes: callingNodes,
  layout,
  // In order, as TCP has it.
  links: (from, to) =>
    from.kind === to.kind ? null : { latency: uniformMs(80, 120), order: "fifo" },
  parameters,
  lab,
  rules,
  monitors: [
    invariants.goodputReturns,
    invariants.retriesBounded,
    invariants.retriesSpread,
    usersServed(callerConfig),
  ],
  metrics: [loadAndGoodput],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0, duplication: 0 },
  timers: callingTimers,
  operations: [{ f: "request", label: "request", arguments: [] }],
  renderers: callingRenderers,
  legend: callingLegend,
  presets: faultPresets,
  recovery: 40 * SECOND,
  counterexamples,
});
