/**
 * Load balancing: clients that ask at random moments, a balancer, and servers with a queue each. Requests and services are real queues
 * (Poisson arrivals, exponential times of service), so that what is measured can be laid beside what is published.
 */
import {
  lesson,
  MILLISECOND,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  numberOf,
  type LessonVariant,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { balancingInvariants } from "../../protocols/load-balancing/invariants.ts";
import {
  balancedNodes,
  balancedOperations,
  balancedTimers,
} from "../../protocols/load-balancing/lesson.ts";
import { latencyPercentiles, queueLengths } from "../../protocols/load-balancing/metrics.ts";
import { requestsServed } from "../../protocols/load-balancing/progress.ts";
import { queueHistory } from "../../protocols/load-balancing/queue-history.ts";
import { balancingLegend, balancingRenderers } from "../../protocols/load-balancing/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { faultPresets } from "./presets.ts";
import { parameters, rules } from "./text.ts";
import { lab } from "./lab.ts";

const TIMES = { service: 500 * MILLISECOND, interval: 500 * MILLISECOND, timeout: 15 * SECOND };

function nodesFor(servers: number): NodeSpec[] {
  return balancedNodes({ servers, ...TIMES });
}

/** Clients and balancer above, the servers in rows under them. */
function layoutFor(servers: number): Readonly<Record<NodeId, Position>> {
  const row = servers > 10 ? 10 : Math.min(5, servers);
  const rows = Math.ceil(servers / row);
  const position = (i: number): Position => ({
    x: row === 1 ? 0.5 : 0.1 + (0.8 * (i % row)) / (row - 1),
    // A few stand in a zigzag: long queues hang under them.
    y:
      rows === 1
        ? 0.62 + (i % 2 === 0 ? 0.2 : 0)
        : 0.44 + ((rows === 2 ? 0.36 : 0.46) * Math.floor(i / row)) / (rows - 1),
  });
  return {
    c1: { x: 0.1, y: rows === 1 ? 0.18 : 0.12 },
    lb: { x: 0.5, y: rows === 1 ? 0.18 : 0.16 },
    ...Object.fromEntries(Array.from({ length: servers }, (_, i) => [`s${i + 1}`, position(i)])),
  };
}

function variantFor(servers: number): LessonVariant {
  return { nodes: nodesFor(servers), layout: layoutFor(servers) };
}

export const scenario = lesson({
  id: "load-balancing",
  nodes: nodesFor(5),
  layout: layoutFor(5),
  variant: ({ servers }) => variantFor(numberOf(servers)),
  // In order, as TCP has it: a node that answers a probe has had all that was sent before.
  links: (from, to) =>
    [from, to].some(({ kind }) => kind === "balancer")
      ? { latency: uniformMs(80, 120), order: "fifo" }
      : null,
  parameters,
  lab,
  rules,
  monitors: [...balancingInvariants, requestsServed(TIMES)],
  metrics: [latencyPercentiles, queueLengths, queueHistory],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0, duplication: 0, down: 2 },
  operations: balancedOperations,
  timers: balancedTimers,
  renderers: balancingRenderers,
  legend: balancingLegend,
  presets: faultPresets,
  counterexamples,
});
