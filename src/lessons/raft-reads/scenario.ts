/**
 * Reads of a Raft cluster: three servers, whose clocks may drift, and two clients that mostly read. How reads are served
 * is a knob.
 */
import {
  afterMs,
  assuming,
  dataOperations,
  disksSurvive,
  driftWithin,
  nodeGroup,
  ifFound,
  isolate,
  latencies,
  lesson,
  linearizable,
  MILLISECOND,
  definePresets,
  readWriteSeries,
  serviceLinks,
  staleReads,
  numberOf,
  type NodeId,
  type NodeSpec,
  type Position,
  type Choices,
  type LessonVariant,
} from "#sdk";
import type { RaftClientConfig } from "../../protocols/raft/client.ts";
import { withElectionParameters } from "../../protocols/raft/election-parameters.ts";
import { electionSafety } from "../../protocols/raft/invariants/elections.ts";
import {
  faultsOfCluster,
  placeClient,
  raftRenderers,
  raftTimers,
  ringLayout,
  serverIds,
} from "../../protocols/raft/lesson.ts";
import { raftServer } from "../../protocols/raft/machine.ts";
import { withProgressCheck } from "../../protocols/raft/progress.ts";
import type { RaftConfig } from "../../protocols/raft/state.ts";
import { leases } from "../../protocols/raft/lease-figure.ts";
import { raftLegend, storeRenderer } from "../../protocols/raft/view.ts";
import { leaderOf, serversUp, valuesPresent } from "../../protocols/raft/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { lab } from "./lab.ts";

/** Clocks run up to so much fast or slow. */
const DRIFT = 0.3;

const config: RaftConfig = {
  electionLow: 3000 * MILLISECOND,
  electionHigh: 4500 * MILLISECOND,
  heartbeat: 300 * MILLISECOND,
  snapshotEvery: 40,
  driftBound: (1 + DRIFT) / (1 - DRIFT),
};

const timeout = {
  servers: "server",
  thinkLow: 200 * MILLISECOND,
  thinkHigh: 500 * MILLISECOND,
  attempt: 250 * MILLISECOND,
  timeout: 700 * MILLISECOND,
  retry: 100 * MILLISECOND,
};

/** c1 mostly looks, c2 also has things written down. */
function clientConfig(reads: number): RaftClientConfig {
  return { ...timeout, workload: { type: "data", keys: ["x"], reads } };
}

const nodesOf = (servers: number): NodeSpec[] => [
  ...nodeGroup(serverIds(servers), { kind: "server", behavior: raftServer, config }),
  { id: "c1", kind: "client", behavior: placeClient, config: clientConfig(0.9) },
  { id: "c2", kind: "client", behavior: placeClient, config: clientConfig(0.5) },
];

const layout: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.5, y: 0.18 },
  n2: { x: 0.24, y: 0.54 },
  n3: { x: 0.76, y: 0.54 },
  c1: { x: 0.12, y: 0.84 },
  c2: { x: 0.88, y: 0.84 },
};

function cluster(servers: number) {
  return {
    nodes: nodesOf(servers),
    layout: servers === 3 ? layout : ringLayout(servers, ["c1", "c2"]),
    faults: { ...faultsOfCluster(servers), drift: DRIFT },
  } satisfies LessonVariant;
}

const presets = definePresets(presetTexts, {
  "stale-leader": ifFound(leaderOf, (leader, world) => [isolate(world, leader, "c1")]),
  "slow-clock": ifFound(leaderOf, (leader, world) => {
    const others = serversUp(world).filter((id) => id !== leader);
    return [
      `drift ${leader} ${1 - DRIFT}`,
      ...others.map((id) => `drift ${id} ${1 + DRIFT}`),
      afterMs(world, 1_000, isolate(world, leader, "c1")),
    ];
  }),
  "lagging-follower"(world) {
    const leader = leaderOf(world);
    const follower = serversUp(world).findLast((id) => id !== leader);
    if (leader === null || follower === undefined) return [];
    return [`cut ${leader}>${follower}`, afterMs(world, 6_000, `heal ${leader}>${follower}`)];
  },
});

const own = lesson({
  id: "raft-reads",
  version: 2,
  ...cluster(3),
  variant: (choices: Choices) => cluster(numberOf(choices["servers"])),
  links: serviceLinks([30_000, 45_000], [20_000, 35_000]),
  parameters,
  rules,
  monitors: [
    assuming(
      linearizable({
        invariant: ({ parameters }) => (parameters["reads"] === "follower" ? null : "leader"),
        present: valuesPresent,
      }),
      disksSurvive,
      driftWithin(DRIFT),
    ),
    electionSafety,
  ],
  metrics: [latencies("latency", readWriteSeries), staleReads, leases],
  operations: dataOperations,
  keys: ["x"],
  timers: raftTimers,
  renderers: { ...raftRenderers, server: storeRenderer },
  legend: raftLegend,
  presets,
  lab,
  counterexamples,
});

export const scenario = withProgressCheck(withElectionParameters(own));
