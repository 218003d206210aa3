/**
 * Membership changes in Raft. Three of five servers start as voters, and two are spares. A client reads and writes while an
 * administrator adds and removes servers.
 */
import {
  afterMs,
  dataOperations,
  ifFound,
  lesson,
  linearizable,
  MILLISECOND,
  definePresets,
  SECOND,
  serviceLinks,
  staleReads,
  assuming,
  disksSurvive,
  numberOf,
  type Disk,
  type LessonVariant,
  type NodeId,
  type NodeSpec,
  type Position,
  type Settings,
  type World,
} from "#sdk";
import type { RaftClientConfig } from "../../protocols/raft/client.ts";
import { withElectionParameters } from "../../protocols/raft/election-parameters.ts";
import { electionSafety } from "../../protocols/raft/invariants/elections.ts";
import * as logSafety from "../../protocols/raft/invariants/log-safety.ts";
import {
  membershipOperations,
  raftFaults,
  placeClient,
  raftChildNames,
  raftNames,
  raftTimers,
  faultsOfCluster,
  ringLayout,
  serverIds,
  travelerRenderer,
} from "../../protocols/raft/lesson.ts";
import { majorities, members } from "../../protocols/raft/members-figure.ts";
import { leaderless } from "../../protocols/raft/lab.ts";
import { raftServer } from "../../protocols/raft/machine.ts";
import { withProgressCheck } from "../../protocols/raft/progress.ts";
import type { RaftConfig } from "../../protocols/raft/state.ts";
import { membersRenderer } from "../../protocols/raft/postcard-view.ts";
import { raftLegend } from "../../protocols/raft/view.ts";
import { leaderOf, raftOf, serversOf, valuesPresent } from "../../protocols/raft/selectors.ts";
import { parameters, presetTexts, rules } from "./text.ts";
import { partlyReplicatedDisks, VOTERS_BEFORE } from "./initial-disks.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { illustrations } from "./illustrations.ts";
import { lab } from "./lab.ts";

const config: RaftConfig = {
  electionLow: 1200 * MILLISECOND,
  electionHigh: 2400 * MILLISECOND,
  heartbeat: 400 * MILLISECOND,
  snapshotEvery: 40,
};

const clientTiming = {
  servers: "server",
  attempt: 700 * MILLISECOND,
  timeout: 1_500 * MILLISECOND,
  retry: 150 * MILLISECOND,
};

const clientConfig: RaftClientConfig = {
  ...clientTiming,
  keepsTarget: true,
  workload: { type: "data", keys: ["x"], reads: 0.4 },
  thinkLow: 600 * MILLISECOND,
  thinkHigh: 1400 * MILLISECOND,
};

/** The administrator's timeouts cover a redirect, catching up, and two commits, and outlast the leader's wait for new servers. */
const adminConfig: RaftClientConfig = {
  ...clientTiming,
  attempt: 1_500 * MILLISECOND,
  timeout: 6 * SECOND,
  workload: { type: "membership", least: 2 },
  thinkLow: 1000 * MILLISECOND,
  thinkHigh: 3000 * MILLISECOND,
};

/** Creates the nodes. The first `voters` servers form the cluster. */
function nodesOf(
  servers: number,
  voters: number,
  disks: Readonly<Record<NodeId, Disk>> = {},
): NodeSpec[] {
  const first = serverIds(voters);
  return [
    ...serverIds(servers).map((id) => ({
      id,
      kind: "server",
      behavior: raftServer,
      config: { ...config, voters: first },
      ...(disks[id] === undefined ? {} : { disk: disks[id] }),
    })),
    { id: "c1", kind: "client", behavior: placeClient, config: clientConfig },
    { id: "a1", kind: "client", behavior: placeClient, config: { ...adminConfig, voters: first } },
  ];
}

function variant(choices: Readonly<Record<string, string>>): LessonVariant {
  const servers = numberOf(choices["servers"]);
  const nodes =
    choices["start"] === "half-told"
      ? nodesOf(servers, VOTERS_BEFORE, partlyReplicatedDisks)
      : nodesOf(servers, numberOf(choices["voters"]));
  if (servers === 5) return { nodes };
  return { nodes, layout: ringLayout(servers, ["c1", "a1"]), faults: faultsOfCluster(servers) };
}

function validateSettings({ parameters }: Settings): string | null {
  const [servers, voters] = [numberOf(parameters["servers"]), numberOf(parameters["voters"])];
  if (parameters["start"] === "half-told" && servers < 5)
    return "the partly replicated change adds n5: set servers to at least 5";
  return voters > servers
    ? `there are only ${servers} servers: set voters to at most ${servers}, or servers to at least ${voters}`
    : null;
}

const layout: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.88, y: 0.15 },
  n2: { x: 0.88, y: 0.8 },
  n3: { x: 0.5, y: 0.15 },
  n4: { x: 0.58, y: 0.8 },
  n5: { x: 0.32, y: 0.8 },
  c1: { x: 0.07, y: 0.7 },
  a1: { x: 0.12, y: 0.2 },
};

const portrait: Readonly<Record<NodeId, Position>> = {
  a1: { x: 0.08, y: 0.04 },
  c1: { x: 0.62, y: 0.04 },
  n3: { x: 0.35, y: 0.45 },
  n1: { x: 0.86, y: 0.45 },
  n5: { x: 0.14, y: 0.92 },
  n4: { x: 0.5, y: 0.92 },
  n2: { x: 0.86, y: 0.92 },
};

/**
 * Ongaro's example (raft-dev, July 2015). n1 adds n5, but only n5 gets that entry. The next leader, n3, removes n1 and
 * commits that with n2. The two configurations now have disjoint majorities. The times depend on the seed.
 */
const BUG_2015 = [
  "seed 1",
  "set voters 4",
  "set workload off",
  "rule noop-before-change off",
  "at 300ms fire n1 electionTimeout",
  "at 800ms partition n1 n5 a1 | n2 n3 n4 c1",
  "at 850ms client a1 add n5",
  "at 2.23s partition n2 n3 c1 | n1 n4 n5 a1",
  "at 2.4s client c1 remove n1",
];

const idsOf = (world: World) => serverIds(serversOf(world).length);

const presets = definePresets(presetTexts, {
  grow(world) {
    const leader = leaderOf(world);
    const voters = (leader && raftOf(world.node(leader))?.members.configuration.voters) || [];
    const spare = idsOf(world).filter((id) => !voters.includes(id));
    return spare.map((id, i) => afterMs(world, 1_500 * i, `client a1 add ${id}`));
  },
  "replace-all": (world) => [
    "set method joint",
    `client a1 members ${idsOf(world).slice(-3).join("+")}`,
  ],
  "remove-leader": ifFound(leaderOf, (leader) => [`client a1 remove ${leader}`]),
  "bug-2015": BUG_2015,
});

/** Replaces each list of the first five animals with its size, because their names don't fit in a row. */
function teamSizes(): Record<string, string> {
  const teams = serverIds(5).reduce<string[][]>(
    (lists, id) => [...lists, ...lists.map((list) => [...list, raftChildNames[id]!])],
    [[]],
  );
  return Object.fromEntries(
    teams
      .filter(({ length }) => length > 1)
      .map((team) => [team.join(" "), `team: ${team.length}`]),
  );
}

/** Linearizability, with a title in plain words. */
const freshReads = {
  ...assuming(linearizable({ invariant: () => "raft", present: valuesPresent }), disksSurvive),
  title: "Reads see the latest booking: linearizability",
};

const own = lesson({
  id: "raft-membership",
  emblems: { c1: "guitar" },
  version: 3,
  nodes: nodesOf(5, 3),
  validateSettings,
  variant,
  links: serviceLinks([50_000, 80_000], [30_000, 50_000]),
  parameters,
  rules,
  monitors: [
    electionSafety,
    {
      ...logSafety.leaderCompleteness,
      title: "Leaders keep what’s committed: Leader Completeness",
    },
    {
      ...logSafety.stateMachineSafety,
      title: "Servers apply the same entries: State Machine Safety",
    },
    freshReads,
  ],
  violations: {
    "election-safety": [
      "Two leaders in one term (safety violated)",
      "Two captains won the same vote!",
    ],
    "leader-completeness": ["A new leader was missing a committed entry", "A plan went missing!"],
    "state-machine-safety": ["Applied entries differed", "The plans didn’t match!"],
    linearizable: ["A read was stale", "That answer was old!"],
  },
  metrics: [members, majorities, staleReads, leaderless, ...illustrations],
  faults: raftFaults,
  operations: [...dataOperations, ...membershipOperations],
  keys: ["x"],
  timers: raftTimers,
  renderers: { client: travelerRenderer, server: membersRenderer },
  names: { ...raftNames, a1: "Sam" },
  childNames: {
    ...raftChildNames,
    ...teamSizes(),
    a1: "Ben",
    "emblem guitar": "soccer-ball",
    "no vote": "visitor",
    "empty log": "blank",
    members: "team",
    "not a voter": "visitor",
    learner: "copying",
    "Does “booked” mean booked?": "Is a promise a promise?",
    "Each server has a list of the voters": "Everyone has a list of the team",
    "The lists of voters differ by 1 server": "The lists differ by one friend",
    "The lists of voters differ by 2 servers": "The lists differ by two friends",
    "A new server copies the log before it votes": "A new friend catches up first",
    "no majority": "not enough",
    majority: "enough",
    "old list": "old team",
    "new list": "new team",
    stores: "wrote",
    "Swap servers": "Swap players",
    "Change method": "Team changes",
    "Off to": "Off to the",
    "Joint consensus": "Both teams",
  },
  board: { figure: "majorities", side: "below" },
  portrait,
  layout,
  legend: raftLegend,
  presets,
  lab,
  counterexamples,
});

export const scenario = withProgressCheck(withElectionParameters(own));
