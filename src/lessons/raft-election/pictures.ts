/** Collects the facts for the pictures of the election hall, the timers' race, and the three states. */
import {
  defineChecks,
  figureMetric,
  formatValue,
  lastIndex,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type VisualMetric,
  type World,
} from "#sdk";
import type { RaftMessage } from "../../protocols/raft/messages.ts";
import { logIn, raftOf, serversOf } from "../../protocols/raft/selectors.ts";
import type { RaftDisk } from "../../protocols/raft/state.ts";
import { tourMetric, type Erased, type Tour } from "../../protocols/raft/tour.ts";

/** How many of a log's last entries a picture gets. */
const MAX_ENTRIES = 4;
/** The most servers that the hall has room for. */
const SEATS = 5;

export interface Server {
  readonly id: NodeId;
  /** The name of its state, or `down`. */
  readonly role: string;
  readonly term: number;
  readonly vote: NodeId | null;
  /** The vote that is on its disk. */
  readonly savedVote: NodeId | null;
  readonly commitIndex: number;
  /** How many servers it knows to have its last entry, if it's a leader and that entry is a booking. */
  readonly copies?: number;
  /** The votes that it has counted, if it ran in its current term. */
  readonly ballots: readonly NodeId[];
  /** When its election timer expires, if that's running. */
  readonly due: Micros | null;
  /** An entry without a city is the empty one that starts a leader's term. */
  readonly log: readonly {
    readonly index: number;
    readonly term: number;
    readonly city: string | null;
  }[];
}

export interface Cluster {
  readonly servers: readonly Server[];
  /** The longest possible election timeout. */
  readonly longest: Micros;
}

export interface Race extends Cluster {
  /** The toy's score: when Alice's latest request began and ended. With it, the track's length shows the timeout. */
  readonly wait?: { readonly from: Micros; readonly to: Micros | null };
}

interface Outage {
  readonly from: Micros;
  readonly to: Micros | null;
}

export interface Hall extends Cluster {
  /** What the picture shows in front of the servers. */
  readonly front: "ballots" | "majorities" | "logs" | "tour" | "tally" | "poll";
  /** The candidates whose links an exercise offers. */
  readonly rivals?: readonly NodeId[];
  /** The servers that sit closest to Alice. */
  readonly first?: readonly NodeId[];
  /** The only booking that the picture shows, if it follows one. */
  readonly followed?: string;
  /** The term that each message in flight carries, by its ID. */
  readonly terms: Readonly<Record<number, number>>;
  /** The IDs of the replies in flight that bring a leader news of an unconfirmed booking. */
  readonly acknowledgments: readonly number[];
  /** The last city that was confirmed to Alice. Only the tour and the tally have it. */
  readonly booked: string | null;
  /** The last city that was overwritten in each server's log, if the scene points that out. */
  readonly erased?: Erased;
  /** The server that has just lost its crown to a higher term, if the scene points that out. */
  readonly deposed?: NodeId | undefined;
  /** When the cluster last lost its leader and when it got a new one, if the scene points that out. */
  readonly outage?: Outage;
}

function serverIn(node: NodeState): Server {
  const { id } = node.spec;
  const raft = raftOf(node);
  const { currentTerm = 0, votedFor = null } = raft ?? (node.disk as Partial<RaftDisk>);
  const log = logIn(node)
    .entries.slice(-MAX_ENTRIES)
    .map(({ term, command }, i, { length }) => {
      const isWrite = command.is === "operation" && command.operation.f === "write";
      return {
        index: lastIndex(logIn(node)) - length + i + 1,
        term,
        city: isWrite ? formatValue(command.operation.value) : null,
      };
    });
  const hasRun =
    node.stateName === "leader" || (votedFor === id && node.stateName !== "preCandidate");
  const last = log.at(-1);
  const copies =
    raft && node.stateName === "leader" && last?.city
      ? 1 +
        Object.entries(raft.matchIndex).filter(
          ([peer, index]) => peer !== id && index >= last.index,
        ).length
      : undefined;
  return {
    ...(copies !== undefined && { copies }),
    ...{ id, role: raft ? node.stateName : "down", term: currentTerm, vote: votedFor, log },
    savedVote: (node.disk as Partial<RaftDisk>).votedFor ?? null,
    commitIndex: raft?.commitIndex ?? 0,
    ballots: raft && hasRun ? raft.granted : [],
    due: node.timers.find(({ label }) => label === "electionTimeout")?.time ?? null,
  };
}

function clusterIn(world: World): Cluster {
  const nodes = serversOf(world);
  const longest = Math.max(1, ...nodes.map((node) => raftOf(node)?.config.electionHigh ?? 0));
  return { servers: nodes.map(serverIn), longest };
}

function acknowledgmentsIn(world: World): number[] {
  return [...world.packets.values()].flatMap(({ id, from, to, message }) => {
    const [reply, leader] = [message as RaftMessage, world.nodes[to]!];
    const raft = leader.stateName === "leader" && raftOf(leader);
    if (!raft || reply.type !== "AppendEntriesReply" || !reply.success) return [];
    const known = Math.max(raft.commitIndex, raft.matchIndex[world.nodes[from]!.spec.id] ?? 0);
    const isNews = serverIn(leader).log.some(
      ({ index, city }) => city !== null && index > known && index <= reply.index,
    );
    return isNews ? [id] : [];
  });
}

/** Returns a former leader that follows a higher term, for as long as there's no leader or its erased booking is unconfirmed. */
function deposedIn(world: World, { leaders, show }: Tour, erased: Erased): NodeId | undefined {
  const { servers } = clusterIn(world);
  const isVacant = servers.every(({ role }) => role !== "leader");
  const reign = leaders.at(isVacant ? -1 : -2);
  const server = servers.find(({ id }) => id === reign?.id);
  if (!reign || server?.role !== "follower" || server.term <= reign.term) return undefined;
  const lost = erased[server.id];
  return isVacant || (lost !== undefined && lost !== show) ? server.id : undefined;
}

const TITLES: Readonly<Record<Hall["front"], string>> = {
  ballots: "Who’s the leader?",
  majorities: "Two majorities of five",
  logs: "What’s in each log?",
  tour: "Where is everyone going?",
  tally: "Who has a copy?",
  poll: "Is an election worth starting?",
};

const hallOf = (
  world: World,
  front: Hall["front"],
  booked: string | null = null,
  focus: Pick<Hall, "rivals" | "first" | "followed" | "erased" | "deposed" | "outage"> = {},
): Illustration<Hall> => ({
  type: "illustration",
  name: "raft-election/hall",
  title: TITLES[front],
  facts: {
    ...clusterIn(world),
    ...focus,
    front,
    booked,
    acknowledgments: acknowledgmentsIn(world),
    terms: Object.fromEntries(
      [...world.packets.values()].flatMap(({ id, message }) =>
        "term" in message ? [[id, Number(message.term)]] : [],
      ),
    ),
  },
});

const raceOf = (facts: Race): Illustration<Race> => ({
  type: "illustration",
  name: "raft-election/race",
  title: "The election timers",
  facts,
});

const raceToScale: VisualMetric<NonNullable<Race["wait"]>> = {
  id: "race-to-scale",
  current: true,
  start: () => ({ from: 0, to: 0 }),
  observe(wait, { node }, { time }) {
    if (node?.spec.kind !== "client" || node.calls.length > 0 === (wait.to === null)) return wait;
    return wait.to === null ? { ...wait, to: time } : { from: time, to: null };
  },
  read: () => [],
  figure: (wait, world) => raceOf({ ...clusterIn(world), wait }),
};

const outage: VisualMetric<Outage> = {
  id: "outage",
  current: true,
  start: () => ({ from: 0, to: null }),
  observe(last, _, world) {
    const isVacant = serversOf(world).every((node) => !raftOf(node) || node.stateName !== "leader");
    if (isVacant === (last.to === null)) return last;
    return isVacant ? { from: world.time, to: null } : { ...last, to: world.time };
  },
  read: () => [],
  figure: (last, world) => hallOf(world, "ballots", null, { outage: last }),
};

/** Scene 5 seats C and D on Alice's side of the wall, and they stay there after it's gone. */
const SPLIT = { first: ["n3", "n4"] };

/** Scene 5 is about whether this booking gets confirmed. */
const LIMA = { followed: "Lima" };

const tourOf = (id: string) =>
  defineChecks().defineMetric<string | null>({
    id,
    start: () => null,
    on: {
      return: (booked, { data: { operation, outcome } }) =>
        outcome === "ok" && operation.f === "write" ? formatValue(operation.value) : booked,
    },
    read: () => [],
    figure: (booked, world) => hallOf(world, "tour", booked),
  });

const clusterMetric = (id: string, name: Illustration<Cluster>["name"], title: string) =>
  figureMetric(id, (world): Illustration<Cluster> => ({
    type: "illustration",
    name,
    title,
    facts: clusterIn(world),
  }));

export const pictures = [
  figureMetric("hall", (world) =>
    serversOf(world).length > SEATS ? null : hallOf(world, "ballots"),
  ),
  figureMetric("majorities", (world) => hallOf(world, "majorities")),
  tourMetric("logs", (world, tour, erased) =>
    hallOf(world, "logs", null, { deposed: deposedIn(world, tour, erased) }),
  ),
  clusterMetric("storage", "raft-election/storage", "Where is the vote kept?"),
  clusterMetric("comparison", "raft-election/comparison", "Whose log is more up to date?"),
  figureMetric("rivals", (world) => hallOf(world, "ballots", null, { rivals: ["n2", "n4"] })),
  figureMetric("split-hall", (world) => hallOf(world, "ballots", null, SPLIT)),
  figureMetric("poll", (world) => hallOf(world, "poll")),
  outage,
  tourOf("tour"),
  tourMetric("split-tour", (world, tour, erased) =>
    hallOf(world, "tally", tour.show, {
      ...SPLIT,
      ...LIMA,
      erased,
      deposed: deposedIn(world, tour, erased),
    }),
  ),
  figureMetric("tally", (world) => hallOf(world, "tally", null, LIMA)),
  figureMetric("race", (world) => raceOf(clusterIn(world))),
  raceToScale,
  clusterMetric("states", "raft-election/states", "Raft’s three states"),
];
