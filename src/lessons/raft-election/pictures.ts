/** Collects the facts for the pictures of the election hall, the timers' race, and the three states. */
import {
  defineChecks,
  figureMetric,
  formatValue,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { logIn, raftOf, serversOf } from "../../protocols/raft/selectors.ts";
import type { RaftDisk } from "../../protocols/raft/state.ts";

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
  /** The votes that it has counted, if it ran in its current term. */
  readonly ballots: readonly NodeId[];
  /** When its election timer expires, if that's running. */
  readonly due: Micros | null;
  /** An entry without a city is the empty one that starts a leader's term. */
  readonly log: readonly { readonly term: number; readonly city: string | null }[];
}

export interface Cluster {
  readonly servers: readonly Server[];
  /** The longest possible election timeout. */
  readonly longest: Micros;
}

export interface Race extends Cluster {
  /** Whether the track's length shows the timeout. Otherwise, the track fills the picture. */
  readonly isToScale: boolean;
}

export interface Hall extends Cluster {
  /** What the picture shows in front of the servers. */
  readonly front: "ballots" | "majorities" | "logs" | "tour";
  /** The last city that was confirmed to Alice. Only the tour has it. */
  readonly booked: string | null;
}

function serverIn(node: NodeState): Server {
  const { id } = node.spec;
  const raft = raftOf(node);
  const { currentTerm = 0, votedFor = null } = raft ?? (node.disk as Partial<RaftDisk>);
  const log = logIn(node)
    .entries.slice(-MAX_ENTRIES)
    .map(({ term, command }) => {
      const isWrite = command.is === "operation" && command.operation.f === "write";
      return { term, city: isWrite ? formatValue(command.operation.value) : null };
    });
  const hasRun =
    node.stateName === "leader" || (votedFor === id && node.stateName !== "preCandidate");
  return {
    ...{ id, role: raft ? node.stateName : "down", term: currentTerm, vote: votedFor, log },
    ballots: raft && hasRun ? raft.granted : [],
    due: node.timers.find(({ label }) => label === "electionTimeout")?.time ?? null,
  };
}

function clusterIn(world: World): Cluster {
  const nodes = serversOf(world);
  const longest = Math.max(1, ...nodes.map((node) => raftOf(node)?.config.electionHigh ?? 0));
  return { servers: nodes.map(serverIn), longest };
}

const hallOf = (
  world: World,
  front: Hall["front"],
  booked: string | null = null,
): Illustration<Hall> => ({
  type: "illustration",
  name: "raft-election/hall",
  title: "Who’s the leader?",
  facts: { ...clusterIn(world), front, booked },
});

const raceMetric = (id: string, isToScale: boolean) =>
  figureMetric(id, (world): Illustration<Race> => ({
    type: "illustration",
    name: "raft-election/race",
    title: "The election timers",
    facts: { ...clusterIn(world), isToScale },
  }));

export const pictures = [
  figureMetric("hall", (world) =>
    serversOf(world).length > SEATS ? null : hallOf(world, "ballots"),
  ),
  figureMetric("majorities", (world) => hallOf(world, "majorities")),
  figureMetric("logs", (world) => hallOf(world, "logs")),
  defineChecks().defineMetric<string | null>({
    id: "tour",
    start: () => null,
    on: {
      return: (booked, { data: { operation, outcome } }) =>
        outcome === "ok" && operation.f === "write" ? formatValue(operation.value) : booked,
    },
    read: () => [],
    figure: (booked, world) => hallOf(world, "tour", booked),
  }),
  raceMetric("race", false),
  raceMetric("race-to-scale", true),
  figureMetric("states", (world) => ({
    type: "illustration",
    name: "raft-election/states",
    title: "Raft’s three states",
    facts: clusterIn(world),
  })),
];
