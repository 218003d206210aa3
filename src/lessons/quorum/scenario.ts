/**
 * Quorums: nodes on a ring, of which N keep each key, and three clients. R and W are turned while the run goes on, and what a read misses is
 * measured beside what PBS predicts.
 */
import {
  assuming,
  availability,
  convergence,
  dataOperations,
  disksSurvive,
  nodeGroup,
  latencies,
  lesson,
  linearizable,
  MILLISECOND,
  definePresets,
  readWriteSeries,
  SECOND,
  serviceLinks,
  staleReads,
  timersFire,
  DEFAULT_FAULTS,
  circleLayout,
  clientsServed,
  fingerprint,
  groupFault,
  numberOf,
  quorumFault,
  ruleOn,
  scaleByWorkload,
  type NodeId,
  type NodeSpec,
  type Position,
  type Choices,
  type Settings,
  type World,
} from "#sdk";
import { dynamoClient, type DynamoClientConfig } from "../../protocols/dynamo/client.ts";
import { dynamoInvariants } from "../../protocols/dynamo/invariants.ts";
import { dynamoRenderers, validateQuorums } from "../../protocols/dynamo/lesson.ts";
import { dynamoNode } from "../../protocols/dynamo/machine.ts";
import { quorums } from "../../protocols/dynamo/figure.ts";
import { staleness } from "../../protocols/dynamo/metrics.ts";
import { quorumsOf, STRICT_QUORUM, type DynamoConfig } from "../../protocols/dynamo/state.ts";
import { dynamoLegend } from "../../protocols/dynamo/view.ts";
import {
  homeIn,
  REPLICA,
  ringOf,
  valuesPresent,
  versionsHeld,
} from "../../protocols/dynamo/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { lab } from "./lab.ts";
import { isolatedWrite, isolatedWriteThenRead, bothWrite, split, threeWrites } from "./presets.ts";

/** So long after the last fault and the last write copies are the same. */
const CONVERGED_WITHIN = 6 * SECOND;

const KEYS = ["x", "y"];

const times: Omit<DynamoConfig, "ring"> = {
  failover: 600 * MILLISECOND,
  timeout: 1_500 * MILLISECOND,
  handoff: 1_500 * MILLISECOND,
};

const client: Omit<DynamoClientConfig, "ring"> = {
  servers: REPLICA,
  keys: KEYS,
  reads: 0.6,
  thinkLow: 150 * MILLISECOND,
  thinkHigh: 700 * MILLISECOND,
  // It never asks twice.
  attempt: 60 * SECOND,
  timeout: 2_200 * MILLISECOND,
  retry: 200 * MILLISECOND,
};

const LAYOUT_OF_FIVE: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.5, y: 0.13 },
  n2: { x: 0.73, y: 0.36 },
  n3: { x: 0.65, y: 0.74 },
  n4: { x: 0.35, y: 0.74 },
  n5: { x: 0.27, y: 0.36 },
  c1: { x: 0.1, y: 0.14 },
  c2: { x: 0.9, y: 0.14 },
  c3: { x: 0.91, y: 0.8 },
};

function variantOf({ servers = "5" }: Choices) {
  const count = numberOf(servers);
  const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  // The ring is rotated so that x hashes to n1. With five nodes, y hashes to n3.
  const start = (fingerprint("x") >>> 0) % count;
  const ring = ids.map((_, i) => ids[(i - start + count) % count]!);
  const nodes: NodeSpec[] = [
    ...nodeGroup(ids, { kind: REPLICA, behavior: dynamoNode, config: { ...times, ring } }),
    ...nodeGroup(["c1", "c2", "c3"], {
      kind: "client",
      behavior: dynamoClient,
      config: { ...client, ring },
    }),
  ];
  const { c1, c2, c3 } = LAYOUT_OF_FIVE;
  const layout =
    count === 5
      ? LAYOUT_OF_FIVE
      : { ...circleLayout(ids, { rx: 0.26, ry: 0.35 }), c1: c1!, c2: c2!, c3: c3! };
  const metrics = [
    staleness,
    availability("client", layout),
    latencies("latency", readWriteSeries),
    staleReads,
    quorums,
  ];
  return { nodes, layout, metrics };
}

/** A round trip between replicas has to finish before the coordinator asks again. */
const LIMITS = { maxDelay: times.failover / 2 };

/** Every key needs R and W of its own nodes. A sloppy quorum needs only one of them if the stand-ins are healthy. */
function blockedBy(world: World, id: NodeId): string | null {
  const { r, w } = quorumsOf(world.settings);
  const size = Math.max(r, w);
  for (const key of KEYS) {
    const members = homeIn(world, key);
    const fault = quorumFault(world, id, { ...LIMITS, members, size });
    if (fault === null) continue;
    const standIns = ringOf(world).filter((node) => !members.includes(node));
    const hasSloppyQuorum =
      !ruleOn(world.settings, STRICT_QUORUM) &&
      1 + standIns.length >= size &&
      members.some((home) => groupFault(world, [home, ...standIns, id], LIMITS) === null);
    if (!hasSloppyQuorum) return `for the key ${key}, ${fault}`;
  }
  return null;
}

/** A client picks coordinators at random, so it may lose an operation at each node, and a few more when it retries them. */
function servedWithin({ parameters: { servers, workload } }: Settings): number {
  return (numberOf(servers) + 2) * (client.timeout + scaleByWorkload(client.thinkHigh, workload));
}

const presets = definePresets(presetTexts, {
  apart: (world) => isolatedWrite(world, 2_500),
  "apart-and-read": isolatedWriteThenRead,
  split: (world) => [split(world)],
  "split-and-write": (world) => [
    "rule strict-quorum off",
    split(world),
    ...threeWrites(world, "c1"),
  ],
  "both-write": bothWrite,
  "fast-clock": [
    "seed 9",
    "set workload off",
    "at 500ms clock n2 +3s",
    "at 900ms cut n2-n3",
    "at 1s client c1 write x A",
    "at 2s heal",
    "at 2s client c2 write x B",
    "at 4s client c3 read x",
  ],
});

export const scenario = lesson({
  id: "quorum",
  version: 2,
  ...variantOf({}),
  variant: variantOf,
  links: serviceLinks([30 * MILLISECOND, 240 * MILLISECOND], [20 * MILLISECOND, 40 * MILLISECOND]),
  parameters,
  validateSettings: validateQuorums,
  rules,
  monitors: [
    ...dynamoInvariants,
    assuming(
      convergence({
        kind: REPLICA,
        guaranteed: () => true,
        within: CONVERGED_WITHIN,
        copies: versionsHeld,
        holders: (key, world) => homeIn(world, key),
      }),
      disksSurvive,
      timersFire(CONVERGED_WITHIN),
    ),
    linearizable({
      // Overlapping quorums alone do not give it: a read during a write may be newer than the next one.
      invariant: () => null,
      present: valuesPresent,
    }),
    clientsServed({ within: servedWithin, blockedBy }),
  ],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  operations: dataOperations,
  keys: KEYS,
  renderers: dynamoRenderers,
  legend: dynamoLegend,
  presets,
  pace: 0.35,
  recovery: 9 * SECOND,
  counterexamples,
  lab,
});
