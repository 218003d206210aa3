/**
 * Raft's log replication, with five servers and two clients. Entries are committed, applied, and eventually replaced by a
 * snapshot. The logs start out empty or as in one of the paper's figures.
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
import type { RaftClientConfig } from "../../protocols/raft/client.ts";
import { withElectionParameters } from "../../protocols/raft/election-parameters.ts";
import { storedIsCommitted } from "../../protocols/raft/invariants/commits.ts";
import { electionSafety } from "../../protocols/raft/invariants/elections.ts";
import * as logSafety from "../../protocols/raft/invariants/log-safety.ts";
import { effectOnce } from "../../protocols/raft/invariants/requests.ts";
import {
  faultsOfCluster,
  raftChildNames,
  raftFaults,
  raftNames,
  placeClient,
  travelerRenderer,
  raftTimers,
  serverIds,
} from "../../protocols/raft/lesson.ts";
import { leaderless } from "../../protocols/raft/lab.ts";
import { raftServer } from "../../protocols/raft/machine.ts";
import { withProgressCheck } from "../../protocols/raft/progress.ts";
import type { RaftConfig } from "../../protocols/raft/state.ts";
import { logRenderer } from "../../protocols/raft/log-view.ts";
import { raftLegend } from "../../protocols/raft/view.ts";
import { leaderOf, serversUp, valuesPresent } from "../../protocols/raft/selectors.ts";
import { parameters, presetTexts, rules } from "./text.ts";
import { figure7, figure8 } from "./figures.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { illustrations } from "./illustrations.ts";
import { lostCommits } from "./lost-commits.ts";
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
  behavior: placeClient,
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

/** Puts the servers in one column, so that their logs line up, and the clients on its left. */
function layoutOf(servers: number): Readonly<Record<NodeId, Position>> {
  const column = serverIds(servers).map(
    (id, i) => [id, { x: 0.45, y: (i + 0.5) / servers }] as const,
  );
  return { ...Object.fromEntries(column), c1: { x: 0.08, y: 0.25 }, c2: { x: 0.08, y: 0.75 } };
}

function variant(choices: Readonly<Record<string, string>>): LessonVariant {
  switch (choices["start"]) {
    case "figure-7":
      return { nodes: nodesOf(7, figure7), layout: layoutOf(7) };
    case "figure-8":
      return { nodes: nodesOf(5, figure8), layout: layoutOf(5) };
    default: {
      const servers = numberOf(choices["servers"]);
      const layout = layoutOf(servers);
      return { nodes: nodesOf(servers, {}), layout, faults: faultsOfCluster(servers) };
    }
  }
}

/** Figure 8 (c) and (d): n1 is reelected, its old entry reaches a majority, and n5 takes over. The times depend on the seed. */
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
  // The first timeout teaches n5 the newer term. By the second, no server has heard from a leader recently.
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

/** Linearizability, with a title in plain words. */
const freshReads = {
  ...assuming(linearizable({ invariant: () => "raft", present: valuesPresent }), disksSurvive),
  title: "Reads see the latest booking: linearizability",
};

const own = lesson({
  id: "raft-replication",
  version: 2,
  nodes: nodesOf(5, {}),
  variant,
  links: serviceLinks([100_000, 160_000], [50_000, 80_000]),
  parameters,
  rules,
  monitors: [
    electionSafety,
    { ...logSafety.leaderAppendOnly, title: "A leader never erases its own entries" },
    { ...logSafety.logMatching, title: "Same entry, same past: Log Matching" },
    { ...logSafety.leaderCompleteness, title: "No commit is lost: Leader Completeness" },
    {
      ...logSafety.stateMachineSafety,
      title: "Servers apply the same entries: State Machine Safety",
    },
    effectOnce,
    freshReads,
    storedIsCommitted,
  ],
  violations: {
    "election-safety": [
      "Two leaders in one term (safety violated)",
      "Two captains won the same vote!",
    ],
    "leader-append-only": ["A leader erased one of its own entries", "The captain erased a line!"],
    "log-matching": ["Logs diverged (Log Matching violated)", "The notebooks got mixed up!"],
    "leader-completeness": ["A confirmed write was lost", "A plan went missing!"],
    "state-machine-safety": ["Applied entries differed", "The plans didn’t match!"],
    "effect-once": ["A request took effect twice", "One thing happened twice!"],
    linearizable: ["A read was stale", "That answer was old!"],
    "stored-is-committed": ["A commit was delayed", "A line got stuck waiting!"],
  },
  metrics: [latencies("latency", readWriteSeries), lostCommits, leaderless, ...illustrations],
  faults: raftFaults,
  operations: dataOperations,
  keys: ["x", "y"],
  timers: raftTimers,
  renderers: { client: travelerRenderer, server: logRenderer },
  names: raftNames,
  childNames: {
    ...raftChildNames,
    read: "ask",
    asks: "Me!",
    "Off to": "To the",
    index: "line",
    "Each train is one server’s log": "The team’s notebooks",
    "The leader and one follower, up close": "Two notebooks, up close",
    "Later, a leader steps back to where the logs match": "Later, a new captain fixes a notebook",
    entries: "lines",
    Partition: "Wall",
    term: "captain",
    "consistency check": "check the line before",
    "Consistency check": "Check the line before",
  },
  layout: layoutOf(5),
  legend: raftLegend,
  presets,
  lab,
  counterexamples,
});

export const scenario = withProgressCheck(withElectionParameters(own));
