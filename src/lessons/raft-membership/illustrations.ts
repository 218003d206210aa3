/** Collects the facts for the pictures of the servers' lists and councils, and of two lists' majorities. */
import {
  currentMetric,
  figureMetric,
  fixedPicture,
  isJoint,
  lastIndex,
  majority,
  metricValue,
  nodeSelectors,
  termAt,
  votersOnly,
  type ClientContext,
  type Illustration,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { configurationIn } from "../../protocols/raft/configurations.ts";
import type { Command } from "../../protocols/raft/messages.ts";
import { logIn, raftOf, serversOf } from "../../protocols/raft/selectors.ts";
import {
  baseConfiguration,
  type RaftConfig,
  type RaftContext,
  type RaftDisk,
} from "../../protocols/raft/state.ts";
import {
  hubOf,
  tourMetric,
  tourServerOf,
  type Erased,
  type Groups,
  type Tour,
  type TourClient,
  type TourServer,
} from "../../protocols/raft/tour.ts";
import { nameOf } from "../../protocols/raft/view.ts";

export interface Member extends TourServer {
  /** Its list of voters, or the old and the new list. A server that has never been in the cluster has none. */
  readonly lists: readonly (readonly NodeId[])[];
  readonly isListCommitted: boolean;
  /** The first difference between its newest list and the original one, such as `add n4`. */
  readonly change: string | null;
  readonly isLearner: boolean;
  /** Whether it was one of the first voters and a committed change removed it, which it may not know. */
  readonly isRemoved: boolean;
  /** Whether it's a leader whose latest entry refuses a change. */
  readonly isRefusing: boolean;
  /** The last write in its log, however far back that is. */
  readonly write: { readonly index: number; readonly text: string } | null;
  /** The last booking that was overwritten in its log. */
  readonly erased: string | null;
}

/** One list of voters that a server needs a majority of. */
export interface Council {
  readonly owner: NodeId;
  readonly age: "old" | "new" | null;
  readonly voters: readonly NodeId[];
  /** What is being counted, such as `has Oslo`, and the running voters that count. */
  readonly subject: string;
  readonly backers: readonly NodeId[];
  /** Whether crashes, cut links, or a newer term keep the owner from reaching a majority. */
  readonly isBlocked: boolean;
}

export interface Assembly extends Tour {
  readonly members: readonly Member[];
  readonly councils: readonly Council[];
  /** Whether to show the count. It's left out where it would answer the next question. */
  readonly isCounted: boolean;
  /** Whether the voters that count get a raised hand and a check mark. */
  readonly marksBackers: boolean;
  /** The index of the first log entry that matters to the scene. */
  readonly logFrom: number;
}

const runningIn = (world: World) => serversOf(world).flatMap((node) => raftOf(node) ?? []);

const listsOf = ({ configuration: { outgoing, voters } }: RaftContext["members"]) =>
  [outgoing, voters].filter(({ length }) => length > 0).map((list) => list.toSorted());

/** Returns what a council calls an entry, or null for one that the story doesn't follow, such as a read. */
function subjectOf(command: Command): string | null {
  if (command.is === "noop") return "the no-op";
  if (command.is === "configuration")
    return isJoint(command.configuration) ? "both lists" : "the new list";
  return command.is === "operation" && command.operation.f === "write" ? nameOf(command) : null;
}

/** Counts a server's votes until its first follower replies, and from then on the copies of its latest entry. */
function councilsOf(node: NodeState, world: World, namesNoOp = false): Council[] {
  const reachable = serversOf(world).filter(
    (peer) => raftOf(peer) && (peer === node || !world.network.link(node.index, peer.index)?.cut),
  );
  const { id, log, members, granted, matchIndex, commitIndex, currentTerm } = raftOf(node)!;
  const isLeader = node.stateName === "leader";
  const willing = reachable.filter((peer) => !isLeader || raftOf(peer)!.currentTerm <= currentTerm);
  const position = log.entries.findLastIndex(({ command }) => subjectOf(command) !== null);
  const entry = log.entries[position];
  const isVoting = isLeader
    ? Object.values(matchIndex).every((matched) => matched === 0)
    : node.stateName === "candidate";
  const index = log.baseIndex + position + 1;
  const holders = serversOf(world).filter((peer) => termAt(logIn(peer), index) === entry?.term);
  // A crash doesn't undo a commit, so from then on the count is of the voters that could store the next entry.
  const isSettled = index <= commitIndex && holders.some((peer) => !raftOf(peer));
  const backers = isVoting
    ? granted
    : (isSettled ? reachable : holders.filter(raftOf)).map(({ spec }) => spec.id);
  const copies =
    isLeader && !namesNoOp && entry?.command.is === "noop"
      ? `follow ${id}`
      : `stored ${(entry && subjectOf(entry.command)) ?? "it"}`;
  const deed = isSettled ? "can answer" : copies;
  return listsOf(members).map((voters, i, { length }) => ({
    owner: id,
    age: length === 1 ? null : i === 0 ? "old" : "new",
    voters,
    subject: isVoting ? `voted for ${id}` : deed,
    backers: voters.filter((voter) => backers.includes(voter)),
    isBlocked:
      willing.filter(({ spec }) => voters.includes(spec.id)).length < majority(voters.length),
  }));
}

const hasDropped = ({ members, commitIndex }: RaftContext, id: NodeId): boolean =>
  members.index <= commitIndex && !listsOf(members).flat().includes(id);

function changeOf(before: readonly NodeId[], after: readonly NodeId[]): string | null {
  const added = after.find((id) => !before.includes(id));
  const removed = before.find((id) => !after.includes(id));
  return added ? `add ${added}` : removed ? `remove ${removed}` : null;
}

function lastWriteOf(node: NodeState): Member["write"] {
  const { entries, baseIndex } = logIn(node);
  const position = entries.findLastIndex(
    ({ command }) => command.is === "operation" && command.operation.f === "write",
  );
  const entry = entries[position];
  return entry ? { index: baseIndex + position + 1, text: nameOf(entry.command) } : null;
}

const clients = nodeSelectors<ClientContext>("client");

/** Makes the administrator say which change succeeded, or that he's ready to make one. */
function withChange(client: TourClient, world: World): TourClient {
  if (client.id !== "a1") return client;
  const { f, value } = clients.getContext(world.node(client.id))?.last?.operation ?? {};
  if (client.state === "served" && (f === "add" || f === "remove"))
    return { ...client, says: `${f === "add" ? "Added" : "Removed"} ${String(value)}` };
  return { ...client, says: client.says ?? "What’s next?" };
}

/** The pictures have room for the lesson's five servers, and for three councils. */
const [SERVERS, COUNCILS] = [5, 3];

/** What a scene shows of the cluster. `order` picks the servers. */
interface Focus {
  readonly isCounted?: boolean;
  readonly marksBackers?: boolean;
  readonly order?: readonly number[];
  readonly logFrom?: number;
}

function assemblyOf(
  world: World,
  tour: Tour,
  erased: Erased,
  { isCounted = true, marksBackers = isCounted, order = [0, 1, 2, 3, 4], logFrom = 1 }: Focus,
): Assembly {
  const [servers, running] = [serversOf(world), runningIn(world)];
  const { voters = [] } = servers[0]!.spec.config as RaftConfig;
  const first = { index: 0, configuration: votersOnly(voters) };
  const leaders = servers.filter((node) => raftOf(node) && node.stateName === "leader");
  const hub = hubOf(world);
  const wasLeader = (node: NodeState) => Number(node.spec.id === tour.leaders.at(-1)?.id);
  const longest = servers
    .filter(raftOf)
    .toSorted((a, b) => lastIndex(logIn(b)) - lastIndex(logIn(a)) || wasLeader(b) - wasLeader(a));
  const owners =
    leaders.length > 0 ? leaders : hub?.stateName === "candidate" ? [hub] : longest.slice(0, 1);
  const members = servers.map((node): Member => {
    const server = tourServerOf(node);
    const { snapshot = null } = node.disk as Partial<RaftDisk>;
    const own =
      raftOf(node)?.members ?? configurationIn(logIn(node), baseConfiguration({ first, snapshot }));
    const lists = listsOf(own);
    return {
      ...server,
      lists: server.log.length > 0 || lists.flat().includes(server.id) ? lists : [],
      isListCommitted: own.index <= server.commitIndex,
      change: changeOf(voters, own.configuration.voters),
      write: lastWriteOf(node),
      erased: erased[server.id] ?? null,
      isRemoved:
        voters.includes(server.id) &&
        owners.length > 0 &&
        owners.every((owner) => hasDropped(raftOf(owner)!, server.id)),
      isRefusing: server.role === "leader" && logIn(node).entries.at(-1)?.command.is === "answer",
      isLearner: running.some(({ catchingUp }) => catchingUp?.servers.includes(server.id)),
    };
  });
  // Only the scene that shows the newest entries explains no-ops.
  const councils = owners
    .flatMap((node) => councilsOf(node, world, logFrom > 1))
    .slice(0, COUNCILS);
  return {
    ...tour,
    clients: tour.clients.map((client) => withChange(client, world)),
    members: order.flatMap((i) => members[i] ?? []),
    councils,
    isCounted,
    marksBackers,
    logFrom,
  };
}

const DRAWINGS = {
  council: { name: "raft-membership/council", title: "Who counts?" },
  logs: { name: "raft-membership/logs", title: "Who stores what?" },
  locks: { name: "raft-membership/locks", title: "One lock for each list" },
  seesaw: { name: "raft-membership/seesaw", title: "It takes more than half" },
} as const;

/** Returns a title that says how far apart the servers' lists are. */
function differenceIn({ members }: Assembly): string {
  const lists = members.flatMap((member) => member.lists);
  const most = Math.max(
    0,
    ...lists.flatMap((a) => lists.map((b) => 2 * new Set([...a, ...b]).size - a.length - b.length)),
  );
  if (most === 0) return "Each server has a list of the voters";
  return `The lists of voters differ by ${most} ${most === 1 ? "server" : "servers"}`;
}

const assemblyMetric = (
  id: string,
  drawing: keyof typeof DRAWINGS,
  focus: Focus = {},
  titleOf: (facts: Assembly) => string = () => DRAWINGS[drawing].title,
) =>
  tourMetric(id, (world, tour, erased): Illustration<Assembly> | null => {
    if (serversOf(world).length > SERVERS) return null;
    const facts = assemblyOf(world, tour, erased, focus);
    return { type: "illustration", name: DRAWINGS[drawing].name, title: titleOf(facts), facts };
  });

/**
 * Tries to pick disjoint majorities of the shortest and the longest list of voters in use. The first majority starts from
 * the beginning of its list, and the second from the end of its own. Returns null if the lists are equally long.
 */
function majoritiesIn(world: World): Groups | null {
  const lists = runningIn(world)
    .map(({ members }) => members.configuration.voters.toSorted())
    .filter(({ length }) => length > 0)
    .toSorted((a, b) => a.length - b.length);
  const [old, next] = [lists[0], lists.at(-1)];
  if (!old || !next || old.length === next.length) return null;
  const [few, many] = [majority(old.length), majority(next.length)];
  return {
    servers: [...new Set([...old, ...next])],
    groups: [
      { label: `old list: ${few} of ${old.length}`, members: old.slice(0, few) },
      { label: `new list: ${many} of ${next.length}`, members: next.slice(-many) },
    ],
  };
}

/** Counts and draws the servers that those two majorities share. */
const overlap = currentMetric(
  "overlap",
  (world) => {
    const [old, next] = majoritiesIn(world)?.groups ?? [];
    if (!old || !next) return [];
    const { length } = old.members.filter((id) => next.members.includes(id));
    return [
      metricValue("shared", "servers in both majorities", length, {
        tone: length === 0 ? "bad" : "plain",
      }),
    ];
  },
  (world): Illustration<Groups> | null => {
    const facts = majoritiesIn(world);
    return (
      facts && {
        type: "illustration",
        name: "raft-membership/overlap",
        title: "A majority of each list, as far apart as possible",
        facts,
      }
    );
  },
);

/** How far the leader has come with joint consensus. */
export interface Phase {
  readonly phase: "old" | "joint" | "stored" | "switching" | "done";
}

function phaseOf(hub: NodeState, world: World): Phase["phase"] {
  const {
    members: { index, configuration },
    commitIndex,
  } = raftOf(hub)!;
  if (index === 0) return "old";
  if (isJoint(configuration))
    return councilsOf(hub, world).every(
      ({ backers, voters }) => backers.length >= majority(voters.length),
    )
      ? "stored"
      : "joint";
  return index > commitIndex ? "switching" : "done";
}

const phases = figureMetric("phases", (world): Illustration<Phase> | null => {
  const hub = hubOf(world);
  if (!hub) return null;
  return {
    type: "illustration",
    name: "raft-membership/phases",
    title: "From the old list to the new one",
    facts: { phase: phaseOf(hub, world) },
  };
});

/** The first list of voters, and the lists in use that have one voter fewer or one more. */
export interface Fork extends Assembly {
  readonly original: readonly NodeId[];
  readonly branches: readonly (readonly NodeId[])[];
}

const fork = tourMetric("fork", (world, tour, erased): Illustration<Fork> => {
  const { voters: original = [] } = serversOf(world)[0]!.spec.config as RaftConfig;
  const lists = runningIn(world).flatMap(({ members }) => listsOf(members));
  const branches = [-1, 1].flatMap((change) =>
    lists.filter(({ length }) => length === original.length + change).slice(0, 1),
  );
  return {
    type: "illustration",
    name: "raft-membership/fork",
    title: "How the list changed",
    facts: { ...assemblyOf(world, tour, erased, {}), original, branches },
  };
});

const WITHOUT_E = [0, 1, 2, 3];

export const illustrations = [
  assemblyMetric("council", "council"),
  assemblyMetric("promise", "council", {}, () => "Does “booked” mean booked?"),
  assemblyMetric("lists", "council", {}, differenceIn),
  assemblyMetric("uncounted", "council", { isCounted: false }, differenceIn),
  assemblyMetric("quartet", "council", { isCounted: false, order: WITHOUT_E }),
  assemblyMetric("marked", "council", { isCounted: false, marksBackers: true, order: WITHOUT_E }),
  assemblyMetric(
    "catching-up",
    "logs",
    { isCounted: false, order: WITHOUT_E },
    () => "A new server copies the log before it votes",
  ),
  assemblyMetric("caught-up", "logs", { order: WITHOUT_E }),
  assemblyMetric("foursome", "seesaw", { order: WITHOUT_E }),
  assemblyMetric("seesaw", "seesaw"),
  assemblyMetric("locks", "locks"),
  assemblyMetric("regrouped", "logs", { logFrom: 3 }),
  overlap,
  phases,
  fork,
  fixedPicture("hasty", { name: "raft-membership/hasty", title: "Why catch up first?" }),
  fixedPicture("comeback", {
    name: "raft-membership/comeback",
    title: "How many copies stop a comeback?",
  }),
  fixedPicture("heckler", { name: "raft-membership/heckler", title: "Keep a leader" }),
];
