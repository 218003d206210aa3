/** Collects the facts for the pictures of the logs as trains, and of the two majorities that overlap. */
import {
  figureMetric,
  formatValue,
  ruleOn,
  termAt,
  type Illustration,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import type { AppendEntries, RaftMessage } from "../../protocols/raft/messages.ts";
import { logIn, raftOf, serversOf } from "../../protocols/raft/selectors.ts";
import {
  hubOf,
  tourMetric,
  tourServerOf,
  type Erased,
  type Groups,
  type Tour,
  type TourEntry,
  type TourServer,
} from "../../protocols/raft/tour.ts";
import { nameOf } from "../../protocols/raft/view.ts";
import { withRefusal, type Refusal } from "./refusal.ts";

export interface Train extends TourServer {
  /** The last index that a snapshot has replaced, or 0. */
  readonly baseIndex: number;
  /** The leader's `matchIndex` and `nextIndex` for this server. Both are 0 without a leader. */
  readonly matchIndex: number;
  readonly nextIndex: number;
  /** Its answer to the server that is asking for votes. */
  readonly vote: "yes" | "no" | null;
  /** Whether nothing that the hub sends can reach it. */
  readonly isCutOff: boolean;
  /** The entry that the new entries on their way to it must follow. */
  readonly after: { readonly index: number; readonly term: number } | null;
  /** Those new entries. */
  readonly cargo: readonly Pick<TourEntry, "term" | "text">[];
  /** The city that it has applied. */
  readonly city: string | null;
  /** The last city that was overwritten in its log. */
  readonly erased: string | null;
}

export interface Yard extends Tour {
  readonly trains: readonly Train[];
  /** The newest leader or, without one, the server that is asking for votes. */
  readonly hub: NodeId | null;
  /** What a switched-off rule allows, in plain words. */
  readonly ruleOff: string | null;
  /** Whether a leader counts copies of entries from earlier terms. */
  readonly countsOld: boolean;
  /** Whether the picture shows the hub's election. A picture of entries or copies leaves out pre-votes. */
  readonly isElecting: boolean;
  /** The hub's supporters, during its election and until a follower acknowledges it as the leader. */
  readonly voters: readonly NodeId[];
  /** The hub's last entry, while voters are comparing it with their own. */
  readonly compared: TourEntry | null;
  /** What the picture points out: the entries alone, the leader's count of copies, or the consistency check. */
  readonly focus: "entries" | "copies" | "check" | null;
  /** Whether the picture shows what each server has applied. */
  readonly hasCalendars?: boolean;
  /** The candidate that was refused for lacking a booking, if the picture recalls that. */
  readonly refusal?: Refusal | null;
}

/** The most servers that the picture has room for. */
const TRACKS = 5;

const RULES = {
  "log-up-to-date-vote": "Broken Raft: any log can win",
  "commit-own-term-only": "Broken Raft: any majority commits",
  "empty-entry": "No-ops are off",
};

function voteOf(node: NodeState, hub: NodeState): Train["vote"] {
  const candidate = hub !== node && raftOf(hub);
  if (!candidate) return null;
  if (candidate.granted.includes(node.spec.id)) return "yes";
  return candidate.refused.includes(node.spec.id) ? "no" : null;
}

function yardOf(world: World, tour: Tour, erased: Erased, focus: Yard["focus"]): Yard {
  const hub = hubOf(world);
  const leader = hub?.stateName === "leader" ? raftOf(hub) : null;
  const hasPreVotes = focus !== "entries" && focus !== "copies";
  const candidate = !leader && (hasPreVotes || hub?.stateName === "candidate") ? hub : undefined;
  const checks = new Map<number, AppendEntries>();
  for (const packet of world.packets.values()) {
    const message = packet.message as RaftMessage;
    if (message.type === "AppendEntries" && message.entries.length > 0)
      checks.set(packet.to, message);
  }
  const trains = serversOf(world).map((node): Train => {
    const link = hub && hub !== node ? world.network.link(hub.index, node.index) : null;
    const [append, city] = [checks.get(node.index), raftOf(node)?.machine.store["x"]];
    return {
      ...tourServerOf(node),
      baseIndex: logIn(node).baseIndex,
      matchIndex: leader?.matchIndex[node.spec.id] ?? 0,
      nextIndex: leader?.nextIndex[node.spec.id] ?? 0,
      vote: candidate ? voteOf(node, candidate) : null,
      isCutOff: link !== null && (link.cut || link.conditions.loss >= 1),
      after: append ? { index: append.prevLogIndex, term: append.prevLogTerm } : null,
      cargo: append?.entries.map(({ term, command }) => ({ term, text: nameOf(command) })) ?? [],
      city: city === undefined ? null : formatValue(city),
      erased: erased[node.spec.id] ?? null,
    };
  });
  const running = serversOf(world).map(raftOf).find(Boolean);
  const ruleOff = Object.entries(RULES).find(([rule]) => running && !ruleOn(running, rule));
  const countsOld = running ? !ruleOn(running, "commit-own-term-only") : false;
  const isNew = leader && trains.every((one) => one.role === "leader" || one.matchIndex === 0);
  return {
    ...tour,
    voters: (candidate ? raftOf(candidate)?.granted : isNew ? leader.granted : null) ?? [],
    trains,
    countsOld,
    isElecting: candidate !== undefined,
    compared:
      candidate && ruleOn(running!, "log-up-to-date-vote")
        ? (tourServerOf(candidate).log.at(-1) ?? null)
        : null,
    hub: hub?.spec.id ?? null,
    ruleOff: ruleOff?.[1] ?? null,
    focus,
  };
}

function trainsMetric(
  id: string,
  focus: Yard["focus"],
  {
    only,
    hasCalendars = false,
    refusal = null,
  }: { only?: readonly NodeId[] } & Pick<Yard, "hasCalendars" | "refusal"> = {},
) {
  return tourMetric(id, (world, tour, erased): Illustration<Yard> | null => {
    if (serversOf(world).length > TRACKS) return null;
    const yard = yardOf(world, tour, erased, focus);
    return {
      type: "illustration",
      name: "raft-replication/trains",
      title: "Each train is one server’s log",
      facts: {
        ...yard,
        hasCalendars,
        refusal,
        trains: yard.trains.filter((train) => only?.includes(train.id) ?? true),
      },
    };
  });
}

/** Shows only a leader and one follower, which comes after it in the cluster. */
function pairMetric(id: string, title: string, focus: Yard["focus"], pair: readonly NodeId[]) {
  return tourMetric(id, (world, tour, erased): Illustration<Yard> => {
    const yard = yardOf(world, tour, erased, focus);
    return {
      type: "illustration",
      name: "raft-replication/repair",
      title,
      facts: { ...yard, trains: yard.trains.filter((train) => pair.includes(train.id)) },
    };
  });
}

/** Compares the servers that store the hub's last write with those that voted for it. */
const overlap = figureMetric("overlap", (world): Illustration<Groups> | null => {
  const [hub, servers] = [hubOf(world), serversOf(world)];
  const write = hub && tourServerOf(hub).log.findLast(({ isWrite }) => isWrite);
  if (!hub || !write) return null;
  const holders = servers.filter((node) => termAt(logIn(node), write.index) === write.term);
  return {
    type: "illustration",
    name: "raft-replication/overlap",
    title: "Two majorities always overlap",
    facts: {
      servers: servers.map(({ spec }) => spec.id),
      groups: [
        { label: `stored ${write.text}`, members: holders.map(({ spec }) => spec.id) },
        { label: `voted for ${hub.spec.id}`, members: raftOf(hub)!.granted },
      ],
    },
  };
});

export const illustrations = [
  trainsMetric("trains", null),
  trainsMetric("entries", "entries"),
  trainsMetric("copies", "copies"),
  trainsMetric("entries-applied", "entries", { hasCalendars: true }),
  trainsMetric("copies-applied", "copies", { hasCalendars: true }),
  trainsMetric("check", "check"),
  withRefusal((refusal) => trainsMetric("two-trains", null, { only: ["n1", "n4"], refusal })),
  pairMetric("repair", "A leader steps back to where the logs match", "check", ["n1", "n3"]),
  pairMetric("catch-up", "The leader and one follower, up close", null, ["n3", "n5"]),
  overlap,
];
