/**
 * Raft's leader election, with five servers and one client. The links are as slow as those between continents, so that
 * every message is easy to follow.
 */
import {
  afterMs,
  dataOperations,
  formatDuration,
  nodeGroup,
  ifFound,
  isolate,
  lastIndex,
  lesson,
  MILLISECOND,
  definePresets,
  readMonotonic,
  SECOND,
  serviceLinks,
  workloadParameter,
  numberOf,
  majority,
  type Micros,
  type NodeId,
  type NodeSpec,
  type Position,
  type World,
  type Choices,
  type LessonVariant,
} from "#sdk";
import type { RaftClientConfig } from "../../protocols/raft/client.ts";
import { withElectionParameters } from "../../protocols/raft/election-parameters.ts";
import * as elections from "../../protocols/raft/invariants/elections.ts";
import { leaderless } from "../../protocols/raft/lab.ts";
import { raftServer } from "../../protocols/raft/machine.ts";
import {
  faultsOfCluster,
  raftChildNames,
  raftFaults,
  raftNames,
  placeClient,
  travelerRenderer,
  raftTimers,
  ringLayout,
  serverIds,
  serversParameter,
} from "../../protocols/raft/lesson.ts";
import { withProgressCheck } from "../../protocols/raft/progress.ts";
import type { RaftConfig } from "../../protocols/raft/state.ts";
import { voteRenderer, raftLegend } from "../../protocols/raft/view.ts";
import { leaderOf, logIn, raftOf, serversOf, serversUp } from "../../protocols/raft/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { presetTexts, rules } from "./text.ts";
import { figure16 } from "./figure-16.ts";
import { partialPartition, strandedLeader } from "./partial-partitions.ts";
import { leaders } from "./leaders.ts";
import { pictures } from "./pictures.ts";
import { lab } from "./lab.ts";

const times: RaftConfig = {
  electionLow: 1200 * MILLISECOND,
  electionHigh: 2400 * MILLISECOND,
  heartbeat: 400 * MILLISECOND,
  snapshotEvery: 64,
};

const clientConfig: RaftClientConfig = {
  servers: "server",
  workload: { type: "data", keys: ["x", "y"], reads: 0.25 },
  thinkLow: 900 * MILLISECOND,
  thinkHigh: 1800 * MILLISECOND,
  attempt: 1_500 * MILLISECOND,
  timeout: 5 * SECOND,
  retry: 200 * MILLISECOND,
};

const nodesOf = (servers: number): NodeSpec[] => [
  ...nodeGroup(serverIds(servers), { kind: "server", behavior: raftServer, config: times }),
  { id: "c1", kind: "client", behavior: placeClient, config: clientConfig },
];

const layout: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.3, y: 0.16 },
  n2: { x: 0.14, y: 0.6 },
  n3: { x: 0.62, y: 0.12 },
  n4: { x: 0.8, y: 0.5 },
  n5: { x: 0.48, y: 0.78 },
  c1: { x: 0.92, y: 0.86 },
};

function variant(choices: Choices): LessonVariant {
  const servers = numberOf(choices["servers"]);
  if (servers === 5) return {};
  return {
    nodes: nodesOf(servers),
    layout: ringLayout(servers, ["c1"]),
    faults: faultsOfCluster(servers),
  };
}

function peersOf(world: World, server: NodeId): NodeId[] {
  return serversOf(world).flatMap(({ spec: { id } }) => (id === server ? [] : [id]));
}

function lengthOf(world: World, id: NodeId): number {
  return lastIndex(logIn(world.node(id)));
}

/** Returns when a server would start granting pre-votes if its leader crashed now. */
function leaseEnd(world: World, id: NodeId): Micros {
  const node = world.node(id);
  const lastHeard = raftOf(node)?.lastHeard ?? null;
  const last =
    lastHeard === null ? 0 : world.time - (readMonotonic(node.clock, world.time) - lastHeard);
  const coming = [...world.packets.values()]
    .filter(
      (packet) =>
        packet.to === node.index &&
        packet.message.type === "AppendEntries" &&
        packet.fate === "arrives",
    )
    .map((packet) => packet.arrives);
  return Math.max(last, ...coming) + (node.spec.config as RaftConfig).electionLow;
}

const presets = definePresets(presetTexts, {
  "split-vote"(world) {
    const leader = leaderOf(world);
    const others = serversUp(world).filter((id) => id !== leader);
    if (others.length < 2) return [];
    // A server refuses pre-votes for one election timeout after it last heard from the leader.
    const silent = Math.max(...others.map((id) => leaseEnd(world, id))) + MILLISECOND;
    const when = world.settings.rules["pre-vote"] === false ? "" : `at ${formatDuration(silent)} `;
    return [
      ...(leader ? [`crash ${leader}`] : []),
      ...others.map((id) => `${when}fire ${id} electionTimeout`),
    ];
  },
  "nap-after-voting"(world) {
    const leader = leaderOf(world);
    const followers = serversUp(world).filter((id) => id !== leader);
    if (leader === null || followers.length !== 4) return [];
    // The servers with the longest logs become the candidates, so that no voter rejects them for being out of date.
    const [first, second, voter, other] = followers.sort(
      (a, b) => lengthOf(world, b) - lengthOf(world, a),
    ) as [NodeId, NodeId, NodeId, NodeId];
    return [
      "rule pre-vote off",
      `cut ${first}-${second}`,
      `cut ${first}-${leader}`,
      `cut ${second}-${other}`,
      `fire ${first} electionTimeout`,
      afterMs(world, 100, `fire ${second} electionTimeout`),
      afterMs(world, 205, `crash ${voter}`),
      afterMs(world, 210, `restart ${voter}`),
    ];
  },
  "isolate-leader": ifFound(leaderOf, (leader, world) => [isolate(world, leader)]),
  "minority-leader": ifFound(leaderOf, (leader, world) => {
    const rest = peersOf(world, leader);
    const others = rest.splice(-majority(rest.length + 1));
    return [`partition ${[leader, ...rest].join(" ")} c1 | ${others.join(" ")}`];
  }),
  "deaf-leader": ifFound(leaderOf, (leader, world) =>
    peersOf(world, leader).map((id) => `cut ${id}>${leader}`),
  ),
  "deaf-over-tcp": ifFound(leaderOf, (leader, world) => [
    ...peersOf(world, leader).map((id) => `stall ${id}>${leader}`),
    afterMs(world, 7_000, "heal"),
  ]),
  "partial-partition": partialPartition,
  "stranded-leader": strandedLeader,
});

const own = lesson({
  id: "raft-election",
  version: 2,
  nodes: nodesOf(5),
  variant,
  links: serviceLinks([120_000, 200_000], [60_000, 90_000]),
  parameters: [
    workloadParameter,
    {
      ...serversParameter("The number of servers in the cluster.", 5, 3, 7),
      excludeFromSearch: true,
    },
  ],
  rules,
  monitors: [elections.electionSafety, elections.healthyLeaderStays, elections.leaderHasQuorum],
  violations: {
    "election-safety": [
      "Two leaders in one term (safety violated)",
      "Two captains won the same vote!",
    ],
    "healthy-leader-stays": [
      "An election challenged a healthy leader",
      "The team already had a good captain!",
    ],
    "leader-has-quorum": [
      "A leader stayed on without a majority",
      "The captain couldn’t hear the team!",
    ],
  },
  metrics: [figure16, leaders, leaderless, ...pictures],
  faults: raftFaults,
  operations: dataOperations,
  keys: ["x", "y"],
  timers: raftTimers,
  renderers: { client: travelerRenderer, server: voteRenderer },
  emblems: { c1: "guitar" },
  names: raftNames,
  childNames: {
    ...raftChildNames,
    "The band": "The ball",
    "The gear": "The team",
    heartbeat: "still here",
    "election timers": "egg timers",
    term: "election",
    leaders: "captains",
    majority: "votes",
    "emblem guitar": "soccer-ball",
  },
  layout,
  legend: raftLegend,
  presets,
  lab,
  counterexamples,
});

export const scenario = withProgressCheck(withElectionParameters(own));
