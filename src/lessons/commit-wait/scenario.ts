/** Assembles the lesson: a tenant and her landlord reach one database through different routers. */
import {
  clientsServed,
  dataOperations,
  DEFAULT_FAULTS,
  definePresets,
  groupFault,
  lesson,
  MILLISECOND,
  numberOf,
  offsetOf,
  readClock,
  SECOND,
  uniformMs,
  withVariants,
  type Choices,
  type NodeId,
  type NodeSpec,
  type Position,
  type World,
} from "#sdk";
import { client, KEY, TIMEOUT } from "../../protocols/commit-wait/client.ts";
import { database } from "../../protocols/commit-wait/database.ts";
import { follower } from "../../protocols/commit-wait/follower.ts";
import { health } from "../../protocols/commit-wait/health.ts";
import { databases, intervals } from "../../protocols/commit-wait/intervals.ts";
import { accurateIntervals, externalConsistency } from "../../protocols/commit-wait/invariants.ts";
import { staleReads, throughput } from "../../protocols/commit-wait/metrics.ts";
import { router } from "../../protocols/commit-wait/router.ts";
import { parameters, presetTexts, rules } from "../../protocols/commit-wait/text.ts";
import { renderers } from "../../protocols/commit-wait/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { childNames, names } from "./text.ts";

const LINKS = new Set(["c1 c2", "c1 r1", "c2 r2", "db r1", "db r2", "db f1"]);

const POSITIONS: Readonly<Record<NodeId, Position>> = {
  c1: { x: 0.08, y: 0.06 },
  c2: { x: 0.92, y: 0.06 },
  r1: { x: 0.25, y: 0.94 },
  r2: { x: 0.75, y: 0.94 },
  db: { x: 0.5, y: 0.94 },
  f1: { x: 0.5, y: 0.4 },
};

function variantOf({ skew, replication }: Choices) {
  const nodes: NodeSpec[] = [
    { id: "c1", kind: "client", behavior: client, config: { router: "r1", pays: true } },
    { id: "c2", kind: "client", behavior: client, config: { router: "r2", pays: false } },
    { id: "r1", kind: "router", behavior: router },
    { id: "r2", kind: "router", behavior: router, clockOffset: -numberOf(skew) },
    { id: "db", kind: "database", behavior: database, clockOffset: numberOf(skew) },
    ...(numberOf(replication) > 0 ? [{ id: "f1", kind: "follower", behavior: follower }] : []),
  ];
  function links(from: NodeSpec, to: NodeSpec) {
    const pair = [from.id, to.id].toSorted().join(" ");
    if (pair === "db f1")
      return { latency: { type: "fixed", value: Math.ceil(numberOf(replication) / 2) } } as const;
    return LINKS.has(pair) ? { latency: uniformMs(40, 70) } : null;
  }
  return { nodes, links, layout: Object.fromEntries(nodes.map(({ id }) => [id, POSITIONS[id]!])) };
}

/** A request needs its router, the database, and any follower. A very wrong clock can also make it wait too long. */
function blockedBy(world: World, id: NodeId): string | null {
  const own = id === "c1" ? "r1" : "r2";
  const followers = world.nodes.flatMap(({ spec }) => (spec.kind === "follower" ? spec.id : []));
  const leader = databases.one(world);
  const ahead =
    (databases.contextOrDisk(leader).highest ?? 0) - readClock(leader.clock, world.time);
  const skew = offsetOf(world.node(own).clock, world.time) - offsetOf(leader.clock, world.time);
  if (Math.max(ahead, Math.abs(skew)) > SECOND)
    return "clocks or timestamps are more than a second apart";
  return groupFault(world, [id, own, "db", ...followers], { maxDelay: 250 * MILLISECOND });
}

export const scenario = lesson({
  id: "commit-wait",
  emblems: { database: "bank", router: "compass" },
  names,
  childNames,
  ...withVariants(parameters, variantOf),
  rules,
  monitors: [
    externalConsistency,
    accurateIntervals,
    clientsServed({ within: 2 * TIMEOUT, blockedBy }),
  ],
  metrics: [intervals, staleReads, throughput, health],
  // A clock that drifts without being corrected soon leaves its interval, which is outside the model.
  faults: { ...DEFAULT_FAULTS, drift: 0 },
  operations: dataOperations,
  keys: [KEY],
  timers: ["thinkTime", "timeout", "refresh", "resend", "commitWait"],
  renderers,
  presets: definePresets(presetTexts, {
    "wrong-clock": () => ["clock r2 -2s"],
    "cluster-time": ["set timestamps cluster", "set skew 0ms", "set calls words"],
  }),
  board: { figure: "intervals", side: "below" },
  dashboard: ["throughput"],
  pace: 0.2,
  recovery: 10 * SECOND,
  counterexamples,
  violations: {
    "true-time": ["A clock left its bounds", "A clock was way off!"],
    "external-consistency": ["Real-time order was violated", "The times got mixed up!"],
  },
  lab,
});
