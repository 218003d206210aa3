/**
 * Reads in Raft, with three servers whose clocks can drift and two clients that mostly read. A parameter selects how reads
 * are served.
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
  raftChildNames,
  raftNames,
  raftTimers,
  ringLayout,
  serverIds,
  travelerRenderer,
} from "../../protocols/raft/lesson.ts";
import { leaderless } from "../../protocols/raft/lab.ts";
import { raftServer } from "../../protocols/raft/machine.ts";
import { withProgressCheck } from "../../protocols/raft/progress.ts";
import type { RaftConfig } from "../../protocols/raft/state.ts";
import { leases } from "../../protocols/raft/lease-figure.ts";
import { storeRenderer } from "../../protocols/raft/postcard-view.ts";
import { raftLegend } from "../../protocols/raft/view.ts";
import { leaderOf, serversUp, valuesPresent } from "../../protocols/raft/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { illustrations } from "./illustrations.ts";
import { lab } from "./lab.ts";

/** A clock can run fast or slow by up to this fraction. */
const DRIFT = 0.3;

const config: RaftConfig = {
  electionLow: 3000 * MILLISECOND,
  electionHigh: 4500 * MILLISECOND,
  heartbeat: 300 * MILLISECOND,
  snapshotEvery: 40,
  driftBound: (1 + DRIFT) / (1 - DRIFT),
};

const clientTiming = {
  servers: "server",
  thinkLow: 200 * MILLISECOND,
  thinkHigh: 500 * MILLISECOND,
  attempt: 250 * MILLISECOND,
  timeout: 700 * MILLISECOND,
  retry: 100 * MILLISECOND,
};

/** Returns the settings of a client. `reads` is the fraction of its requests that are reads. */
function clientConfig(reads: number): RaftClientConfig {
  return { ...clientTiming, workload: { type: "data", keys: ["x"], reads } };
}

const nodesOf = (servers: number): NodeSpec[] => [
  ...nodeGroup(serverIds(servers), { kind: "server", behavior: raftServer, config }),
  { id: "c1", kind: "client", behavior: placeClient, config: clientConfig(0.9) },
  { id: "c2", kind: "client", behavior: placeClient, config: clientConfig(0.5) },
];

const layout: Readonly<Record<NodeId, Position>> = {
  c1: { x: 0.06, y: 0.5 },
  n1: { x: 0.3, y: 0.5 },
  n2: { x: 0.55, y: 0.15 },
  n3: { x: 0.72, y: 0.8 },
  c2: { x: 0.94, y: 0.4 },
};

const portrait: Readonly<Record<NodeId, Position>> = {
  c1: { x: 0.1, y: 0.05 },
  c2: { x: 0.65, y: 0.05 },
  n1: { x: 0.14, y: 0.8 },
  n2: { x: 0.5, y: 0.8 },
  n3: { x: 0.86, y: 0.8 },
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
  emblems: { c1: "guitar", c2: "drum" },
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
  metrics: [
    latencies("latency", readWriteSeries),
    staleReads,
    leases,
    leaderless,
    ...illustrations,
  ],
  operations: dataOperations,
  keys: ["x"],
  timers: raftTimers,
  renderers: { client: travelerRenderer, server: storeRenderer },
  names: raftNames,
  childNames: {
    ...raftChildNames,
    "emblem guitar": "soccer-ball",
    "emblem drum": "megaphone",
    "Any server answers from its own board": "Anyone can answer",
    "Each read is logged, so it needs a majority": "Every question gets written down",
    "Only a leader answers reads": "Only a captain answers",
    "A lease: followers promise not to elect a rival": "With a timer, there’s no need to ask",
    "Followers check with the leader first": "Players ask the captain first",
    "A new leader first commits an empty entry (no-op)": "A new captain says hi first",
    "The leader checks before it answers": "The captain asks the team first",
    "A new leader answers without waiting": "A new captain answers right away",
    "Lease and promises": "Egg timers",
    lease: "answers",
    overlap: "uh-oh",
    outage: "quiet",
    "Off to": "To the",
    "no lease": "has to ask",
    "won’t vote": "promise",
    "can vote": "all done",
    "clock at": "timer speed",
    "Read mode": "Who answers",
    ReadIndex: "Ask first",
    Lease: "Egg timer",
    Log: "Write it down",
    "Any server": "Anyone",
  },
  violations: {
    linearizable: ["A read was stale (not linearizable)", "Someone got an old answer!"],
    "election-safety": [
      "Two leaders in one term (safety violated)",
      "Two captains won the same vote!",
    ],
  },
  portrait,
  board: { figure: "lease", side: "below" },
  legend: raftLegend,
  presets,
  lab,
  counterexamples,
});

export const scenario = withProgressCheck(withElectionParameters(own));
