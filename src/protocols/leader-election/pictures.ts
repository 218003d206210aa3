/** Collects the facts for the pictures of the bullies' towers and of the ring. */
import { defineChecks, nodeSelectors, type Illustration, type NodeId, type World } from "#sdk";
import { isRing } from "./invariants.ts";
import type { ElectionMessage } from "./messages.ts";
import { counting } from "./metrics.ts";
import { ELECTOR, rankOf, type Elector } from "./state.ts";
import { RENT, type logEvents } from "./text.ts";

const electors = nodeSelectors<Elector>(ELECTOR);

/** The most nodes that each picture has room for. */
const [MAX_TOWERS, MAX_SEATS] = [6, 100];

export interface Member {
  readonly id: NodeId;
  readonly rank: number;
  /** The node's state in its statechart, or `down`. */
  readonly state: string;
  /** The leader, as far as this node knows. */
  readonly leader: NodeId | null;
}

function membersOf(world: World): Member[] {
  return electors.all(world).map((node) => ({
    id: node.spec.id,
    rank: rankOf(node.spec.id),
    state: node.status === "crashed" ? "down" : node.stateName,
    leader: electors.getContext(node)?.leader ?? null,
  }));
}

export interface Towers {
  /** What the picture shows next to the towers. */
  readonly focus: "rent" | "cost" | "votes";
  readonly members: readonly Member[];
  readonly rent: number;
  /** The latest election's messages: in all, the `OK`s, and each node's `Election`s. */
  readonly messages: number;
  readonly replies: number;
  readonly carried: Readonly<Record<NodeId, number>>;
}

const towersMetric = (id: string, focus: Towers["focus"], title: string) =>
  counting({
    id,
    read: () => [],
    figure: ({ messages, replies, carried }, world): Illustration<Towers> | null =>
      isRing(world) || world.nodes.length > MAX_TOWERS
        ? null
        : {
            type: "illustration",
            name: "leader-election/towers",
            title,
            facts: { focus, members: membersOf(world), rent: RENT, messages, replies, carried },
          },
  });

export const towers = [
  towersMetric("towers", "rent", "If the rent were due now"),
  towersMetric("sent", "cost", "What does the election cost?"),
  towersMetric("support", "votes", "What if a leader needed a majority?"),
];

/** The latest trip of one node's ID around the ring. */
export interface Trip {
  readonly hops: number;
  readonly fate: "traveling" | "discarded" | "lost" | "back";
}

interface Trips {
  readonly trips: Readonly<Record<NodeId, Trip>>;
  /** The number of `Election` messages so far. */
  readonly messages: number;
  /** The latest ID to arrive, and the node that compared it with its own. */
  readonly compared: readonly [candidate: NodeId, receiver: NodeId] | null;
}

export interface Track extends Trips {
  /** The nodes, in clockwise order. */
  readonly members: readonly Member[];
  readonly rent: number;
}

function ended(state: Trips, id: NodeId, fate: Trip["fate"]): Trips {
  const trip = state.trips[id];
  return trip ? { ...state, trips: { ...state.trips, [id]: { ...trip, fate } } } : state;
}

const fits = (world: World): boolean => isRing(world) && world.nodes.length <= MAX_SEATS;

export const track = defineChecks<typeof logEvents, ElectionMessage>().defineMetric<Trips>({
  id: "track",
  current: true,
  start: () => ({ trips: {}, messages: 0, compared: null }),
  on: {
    send: {
      Election(state, { candidate }, { node }, world) {
        if (!fits(world)) return state;
        const hops = node === candidate ? 1 : (state.trips[candidate]?.hops ?? 0) + 1;
        const trips = { ...state.trips, [candidate]: { hops, fate: "traveling" } as const };
        return { ...state, trips, messages: state.messages + 1 };
      },
    },
    deliver: {
      Election: (state, { candidate }, { node }) => ({
        ...(candidate === node ? ended(state, node, "back") : state),
        compared: [candidate, node],
      }),
    },
    drop(state, { data }) {
      const message = data.message as ElectionMessage;
      return message.type === "Election" ? ended(state, message.candidate, "lost") : state;
    },
    log: { swallowed: (state, { candidate }) => ended(state, candidate, "discarded") },
  },
  read: () => [],
  figure: (state, world): Illustration<Track> | null =>
    fits(world)
      ? {
          type: "illustration",
          name: "leader-election/track",
          title: "How far does each ID get?",
          facts: { ...state, members: membersOf(world), rent: RENT },
        }
      : null,
});
