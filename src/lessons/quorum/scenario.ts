/**
 * Quorums: five nodes on a ring, of which N keep each key, and three clients. R and W are turned while the run goes on, and what a read misses is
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
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { dynamoClient, type DynamoClientConfig } from "../../protocols/dynamo/client.ts";
import { dynamoInvariants } from "../../protocols/dynamo/invariants.ts";
import { dynamoRenderers, validateQuorums } from "../../protocols/dynamo/lesson.ts";
import { dynamoNode } from "../../protocols/dynamo/machine.ts";
import { quorums } from "../../protocols/dynamo/figure.ts";
import { staleness } from "../../protocols/dynamo/metrics.ts";
import type { DynamoConfig } from "../../protocols/dynamo/state.ts";
import { dynamoLegend } from "../../protocols/dynamo/view.ts";
import { homeIn, REPLICA, valuesPresent, versionsHeld } from "../../protocols/dynamo/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { lab } from "./lab.ts";
import { isolatedWrite, isolatedWriteThenRead, bothWrite, SPLIT, threeWrites } from "./presets.ts";

/** So long after the last fault and the last write copies are the same. */
const CONVERGED_WITHIN = 6 * SECOND;

/** Where the hashes of x and y fall: x to n1, y to n3. */
const RING = ["n2", "n3", "n4", "n5", "n1"];
const KEYS = ["x", "y"];

const config: DynamoConfig = {
  ring: RING,
  failover: 600 * MILLISECOND,
  timeout: 1_500 * MILLISECOND,
  handoff: 1_500 * MILLISECOND,
};

const client: DynamoClientConfig = {
  servers: REPLICA,
  ring: RING,
  keys: KEYS,
  reads: 0.6,
  thinkLow: 150 * MILLISECOND,
  thinkHigh: 700 * MILLISECOND,
  // It never asks twice.
  attempt: 60 * SECOND,
  timeout: 2_200 * MILLISECOND,
  retry: 200 * MILLISECOND,
};

const nodes: NodeSpec[] = [
  ...nodeGroup(["n1", "n2", "n3", "n4", "n5"], { kind: REPLICA, behavior: dynamoNode, config }),
  ...nodeGroup(["c1", "c2", "c3"], { kind: "client", behavior: dynamoClient, config: client }),
];

const layout: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.5, y: 0.13 },
  n2: { x: 0.73, y: 0.36 },
  n3: { x: 0.65, y: 0.74 },
  n4: { x: 0.35, y: 0.74 },
  n5: { x: 0.27, y: 0.36 },
  c1: { x: 0.1, y: 0.14 },
  c2: { x: 0.9, y: 0.14 },
  c3: { x: 0.91, y: 0.8 },
};
const presets = definePresets(presetTexts, {
  apart: (world) => isolatedWrite(world, 2_500),
  "apart-and-read": isolatedWriteThenRead,
  split: () => [SPLIT],
  "split-and-write": (world) => ["rule strict-quorum off", SPLIT, ...threeWrites(world, "c1")],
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
  nodes,
  variant: () => ({}),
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
  ],
  metrics: [
    staleness,
    availability("client", layout),
    latencies("latency", readWriteSeries),
    staleReads,
    quorums,
  ],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  operations: dataOperations,
  keys: KEYS,
  renderers: dynamoRenderers,
  layout,
  legend: dynamoLegend,
  presets,
  pace: 0.35,
  recovery: 9 * SECOND,
  counterexamples,
  lab,
});
