/**
 * The load-balancing lesson: a crowd of clients, a balancer, and servers that each have a queue. Arrivals are
 * Poisson and service times are exponential, so the measurements can be compared with queueing theory.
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
import {
  backlog,
  bill,
  examples,
  store,
  storeViews,
  timeAtServer,
} from "../../protocols/load-balancing/pictures.ts";
import { balancingInvariants } from "../../protocols/load-balancing/invariants.ts";
import {
  balancedNodes,
  balancedOperations,
  balancedTimers,
} from "../../protocols/load-balancing/nodes.ts";
import {
  latencyPercentiles,
  queueLengths,
  sentToFirst,
} from "../../protocols/load-balancing/metrics.ts";
import { requestsServed } from "../../protocols/load-balancing/progress.ts";
import { queueHistory } from "../../protocols/load-balancing/queue-history.ts";
import {
  balancingLegend,
  balancingRenderers,
  serverName,
} from "../../protocols/load-balancing/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { faultPresets } from "./presets.ts";
import { MAX_SERVERS, parameters, rules } from "./text.ts";
import { lab } from "./lab.ts";

const TIMES = { service: 500 * MILLISECOND, interval: 500 * MILLISECOND, timeout: 15 * SECOND };

function nodesFor(servers: number): NodeSpec[] {
  return balancedNodes({ servers, ...TIMES });
}

/** The cooks in the child's story. Their initials match the servers' letters. */
const COOKS = ["Ann", "Ben", "Cora", "Dan", "Eva"];

/** Puts the servers to the right of the balancer, in columns of five, or in columns of ten if there are over 20. */
function layoutFor(servers: number, phone = false): Readonly<Record<NodeId, Position>> {
  const rows = Math.min(servers, servers > 20 ? 10 : 5);
  const columns = Math.ceil(servers / rows);
  const position = (i: number): Position => ({
    x: columns === 1 ? 0.9 : 0.55 + (0.4 * Math.floor(i / rows)) / (columns - 1),
    y: rows === 1 ? 0.5 : 0.06 + (0.88 * (i % rows)) / (rows - 1),
  });
  return {
    c1: phone ? { x: 0.15, y: 0.08 } : { x: 0.06, y: 0.5 },
    lb: phone ? { x: 0.15, y: 0.6 } : { x: columns === 1 ? 0.38 : 0.28, y: 0.5 },
    ...Object.fromEntries(Array.from({ length: servers }, (_, i) => [`s${i + 1}`, position(i)])),
  };
}

function variantFor(servers: number): LessonVariant {
  return {
    nodes: nodesFor(servers),
    layout: layoutFor(servers),
    portrait: layoutFor(servers, true),
  };
}

export const scenario = lesson({
  id: "load-balancing",
  nodes: nodesFor(5),
  layout: layoutFor(5),
  portrait: layoutFor(5, true),
  names: {
    c1: "Crowd",
    lb: "Balancer",
    ...Object.fromEntries(
      Array.from({ length: MAX_SERVERS }, (_, i) => [`s${i + 1}`, serverName(i)]),
    ),
  },
  childNames: {
    c1: "Class",
    lb: "Waiter",
    ...Object.fromEntries(COOKS.map((name, i) => [`s${i + 1}`, name])),
    request: "pizza",
    "The balancer": "The waiter",
    counts: "lines",
    idle: "free",
    checks: "calls",
    "most at one server": "longest line",
    Random: "Blindfold",
    Algorithm: "How the waiter picks",
    "Round robin": "Take turns",
    "Two choices": "Look at two",
    "Least connections": "Shortest line",
    Weighted: "Uneven turns",
  },
  variant: ({ servers }) => variantFor(numberOf(servers)),
  // Links deliver in order, like TCP, so a server that answers a probe has received everything sent before it.
  links: (from, to) =>
    [from, to].some(({ kind }) => kind === "balancer")
      ? { latency: uniformMs(80, 120), order: "fifo" }
      : null,
  parameters,
  childFaces: { girl: ["Ann", "Cora", "Eva"], boy: ["Ben", "Dan", "Waiter"] },
  lab,
  rules,
  violations: {
    "no-traffic-to-the-dead": [
      "An unresponsive server kept being picked",
      "Orders went to a missing cook!",
    ],
    answered: ["A lost request wasn’t resent", "An order was lost!"],
    "no-phantoms": ["A lost request was still counted", "The waiter counted a lost order!"],
  },
  monitors: [...balancingInvariants, requestsServed(TIMES)],
  metrics: [
    latencyPercentiles,
    queueLengths,
    queueHistory,
    sentToFirst,
    store,
    backlog,
    bill,
    timeAtServer,
    ...storeViews,
    ...examples,
  ],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0, duplication: 0, down: 2 },
  operations: balancedOperations,
  timers: balancedTimers,
  renderers: balancingRenderers,
  legend: balancingLegend,
  presets: faultPresets,
  counterexamples,
});
