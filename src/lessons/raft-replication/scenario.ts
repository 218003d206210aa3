/**
 * Raft's log: five servers and two clients that write and read; what a majority holds is committed, applied, and in time
 * replaced by a snapshot. The start may be empty, or one of the paper's figures.
 */
import {
  afterMs,
  assuming,
  dataOperations,
  disksSurvive,
  nodeGroup,
  ifFound,
  isolate,
  latencies,
  lesson,
  linearizable,
  MILLISECOND,
  definePresets,
  readWriteSeries,
  SECOND,
  serviceLinks,
  numberOf,
  type Disk,
  type LessonVariant,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { raftClient, type RaftClientConfig } from "../../protocols/raft/client.ts";
import { withElectionParameters } from "../../protocols/raft/election-parameters.ts";
import { storedIsCommitted } from "../../protocols/raft/invariants/commits.ts";
import { electionSafety } from "../../protocols/raft/invariants/elections.ts";
import * as logSafety from "../../protocols/raft/invariants/log-safety.ts";
import { effectOnce } from "../../protocols/raft/invariants/requests.ts";
import {
  faultsOfCluster,
  raftFaults,
  raftRenderers,
  raftTimers,
  ringLayout,
  serverIds,
} from "../../protocols/raft/lesson.ts";
import { raftServer } from "../../protocols/raft/machine.ts";
import { withProgressCheck } from "../../protocols/raft/progress.ts";
import type { RaftConfig } from "../../protocols/raft/state.ts";
import { raftLegend } from "../../protocols/raft/view.ts";
import { leaderOf, serversUp, valuesPresent } from "../../protocols/raft/selectors.ts";
import { parameters, presetTexts, rules } from "./text.ts";
import { figure7, figure8 } from "./figures.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";

const config: RaftConfig = {
  electionLow: 1200 * MILLISECOND,
  electionHigh: 2400 * MILLISECOND,
  heartbeat: 400 * MILLISECOND,
};

const clientConfig: RaftClientConfig = {
  servers: "server",
  workload: { type: "data", keys: ["x", "y"], reads: 0.3 },
  thinkLow: 700 * MILLISECOND,
  thinkHigh: 1600 * MILLISECOND,
  attempt: 900 * MILLISECOND,
  timeout: 4 * SECOND,
  retry: 200 * MILLISECOND,
};

const clients: readonly NodeSpec[] = nodeGroup(["c1", "c2"], {
  kind: "client",
  behavior: raftClient,
  config: clientConfig,
});

function nodesOf(servers: number, disks: Readonly<Record<NodeId, Disk>>): NodeSpec[] {
  return [
    ...serverIds(servers).map((id) => ({
      id,
      kind: "server",
      behavior: raftServer,
      config,
      ...(disks[id] === undefined ? {} : { disk: disks[id] }),
    })),
    ...clients,
  ];
}

const five: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.5, y: 0.14 },
  n2: { x: 0.16, y: 0.34 },
  n3: { x: 0.82, y: 0.34 },
  n4: { x: 0.3, y: 0.72 },
  n5: { x: 0.68, y: 0.72 },
  c1: { x: 0.08, y: 0.88 },
  c2: { x: 0.92, y: 0.88 },
};

const three: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.5, y: 0.16 },
  n2: { x: 0.22, y: 0.58 },
  n3: { x: 0.78, y: 0.58 },
  c1: { x: 0.08, y: 0.88 },
  c2: { x: 0.92, y: 0.88 },
};

const seven: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.5, y: 0.12 },
  n2: { x: 0.16, y: 0.26 },
  n3: { x: 0.84, y: 0.26 },
  n4: { x: 0.14, y: 0.58 },
  n5: { x: 0.84, y: 0.58 },
  n6: { x: 0.32, y: 0.84 },
  n7: { x: 0.66, y: 0.84 },
  c1: { x: 0.06, y: 0.92 },
  c2: { x: 0.94, y: 0.92 },
};

function variant(choices: Readonly<Record<string, string>>): LessonVariant {
  switch (choices["start"]) {
    case "figure-7":
      return { nodes: nodesOf(7, figure7), layout: seven };
    case "figure-8":
      return { nodes: nodesOf(5, figure8), layout: five };
    default: {
      const servers = numberOf(choices["servers"]);
      const layout = { 3: three, 5: five, 7: seven }[servers] ?? ringLayout(servers, ["c1", "c2"]);
      return { nodes: nodesOf(servers, {}), layout, faults: faultsOfCluster(servers) };
    }
  }
}

/** Figure 8 (c) and (d): n1 is elected again, its old entry comes to a majority, and n5 follows. The times fit the seed. */
const FIGURE_8 = [
  "seed 1",
  "set start figure-8",
  "set workload off",
  "set snapshots off",
  "rule commit-own-term-only off",
  "at 0s crash n5",
  "at 0s cut n1-n4",
  "at 300ms fire n1 electionTimeout",
  "at 1.36s cut n1>n3",
  "at 1.5s crash n1",
  "at 1.5s restart n5",
  // The first time it learns of the newer term, the second time nobody has heard a leader lately.
  "at 1.6s fire n5 electionTimeout",
  "at 2.45s fire n5 electionTimeout",
];

const presets = definePresets(presetTexts, {
  "figure-7": [
    "set start figure-7",
    "set workload off",
    "set snapshots off",
    "at 300ms fire n1 electionTimeout",
    "at 5s client c1 write x 8",
  ],
  "figure-8": FIGURE_8,
  "crash-leader": ifFound(leaderOf, (leader, world) => [
    `crash ${leader}`,
    afterMs(world, 5_000, `restart ${leader}`),
  ]),
  "lagging-follower"(world) {
    const leader = leaderOf(world);
    const sleeper = serversUp(world).findLast((id) => id !== leader);
    if (sleeper === undefined) return [];
    return [`pause ${sleeper}`, afterMs(world, 15_000, `resume ${sleeper}`)];
  },
  "divergent-logs": ifFound(leaderOf, (leader, world) => [
    isolate(world, leader, "c1"),
    afterMs(world, 6_000, "heal"),
  ]),
});

const own = lesson({
  id: "raft-replication",
  nodes: nodesOf(5, {}),
  variant,
  links: serviceLinks([100_000, 160_000], [50_000, 80_000]),
  parameters,
  rules,
  monitors: [
    electionSafety,
    logSafety.leaderAppendOnly,
    logSafety.logMatching,
    logSafety.leaderCompleteness,
    logSafety.stateMachineSafety,
    effectOnce,
    assuming(linearizable({ invariant: () => "raft", present: valuesPresent }), disksSurvive),
    storedIsCommitted,
  ],
  metrics: [latencies("latency", readWriteSeries)],
  faults: raftFaults,
  operations: dataOperations,
  keys: ["x", "y"],
  timers: raftTimers,
  renderers: raftRenderers,
  layout: five,
  legend: raftLegend,
  presets,
  lab,
  counterexamples,
});

export const scenario = withProgressCheck(withElectionParameters(own));
