/** Collects the facts for the pictures of the bullies' towers and of the ring. */
import {
  defineChecks,
  nodeSelectors,
  ruleOn,
  SECOND,
  type Illustration,
  type NodeId,
  type World,
} from "#sdk";
import { isRing } from "./invariants.ts";
import type { ElectionMessage } from "./messages.ts";
import { counting } from "./metrics.ts";
import { ELECTOR, rankOf, START_OVER, type Elector } from "./state.ts";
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

/** A node is either silenced by an `OK` with no announcement since, or deposed by a higher node. */
export type Setback = "silenced" | "deposed";

export interface Towers {
  readonly setbacks: Readonly<Record<NodeId, Setback>>;
  /** What the picture shows next to the towers. */
  readonly focus: "rent" | "cost" | "votes";
  readonly members: readonly Member[];
  /** Whether every running node waits for an announcement, and none will ever start over. */
  readonly isDeadlocked: boolean;
  readonly rent: number;
  /** The IDs of the messages in flight whose trip takes over half a second. */
  readonly slow: readonly number[];
  /** The latest election's messages: in all, the `OK`s, and each node's `Election`s. */
  readonly messages: number;
  readonly replies: number;
  readonly carried: Readonly<Record<NodeId, number>>;
  /** In an exercise, says how an outcome that resembles the goal falls short of it. */
  readonly shortfall?: string | null;
  /** In an exercise, says whether the learner stalled the election, which makes the rent late. */
  readonly isLate?: boolean;
}

const RENT_TITLE = "Maya’s bank needs exactly one leader";

type Counts = Pick<Towers, "messages" | "replies" | "carried">;

const NO_COUNTS: Counts = { messages: 0, replies: 0, carried: {} };

function towersOf(
  world: World,
  focus: Towers["focus"],
  title: string,
  { messages, replies, carried }: Counts,
  setbacks: Towers["setbacks"] = {},
): Illustration<Towers> | null {
  if (isRing(world) || world.nodes.length > MAX_TOWERS) return null;
  const slow = [...world.packets.values()]
    .filter(({ sent, arrives }) => arrives - sent > SECOND / 2)
    .map(({ id }) => id);
  const members = membersOf(world);
  const states = new Set(members.map(({ state }) => state).filter((state) => state !== "down"));
  return {
    type: "illustration",
    name: "leader-election/towers",
    title,
    facts: {
      focus,
      members,
      isDeadlocked: !ruleOn(world.settings, START_OVER) && [...states].join() === "silenced",
      rent: RENT,
      slow,
      messages,
      replies,
      carried,
      setbacks,
    },
  };
}

/** Returns whether every running node still follows a leader that has crashed, so that the next election hasn't begun. */
const isUnnoticed = (world: World): boolean =>
  membersOf(world).every(
    ({ state, leader }) =>
      state === "down" || (leader !== null && world.node(leader).status === "crashed"),
  );

const towersMetric = (id: string, focus: Towers["focus"], title: string) =>
  counting({
    id,
    read: () => [],
    figure: (counts, world) =>
      towersOf(world, focus, title, isUnnoticed(world) ? NO_COUNTS : counts),
  });

const without = (setbacks: Towers["setbacks"], node: NodeId, setback: Setback) =>
  setbacks[node] === setback
    ? Object.fromEntries(Object.entries(setbacks).filter(([id]) => id !== node))
    : setbacks;

const rentTowers = defineChecks<typeof logEvents, ElectionMessage>().defineMetric<
  Towers["setbacks"]
>({
  id: "towers",
  current: true,
  start: () => ({}),
  on: {
    log: {
      silenced: (state, _, { node }) => ({ ...state, [node]: "silenced" as const }),
      deposed: (state, _, { node }) => ({ ...state, [node]: "deposed" as const }),
      followed: (state, _, { node }) => without(state, node, "silenced"),
      called: (state, _, { node }) => without(state, node, "deposed"),
    },
  },
  read: () => [],
  figure: (state, world) => towersOf(world, "rent", RENT_TITLE, NO_COUNTS, state),
});

/** Creates an exercise's towers. `outcomeOf` gets the IDs of the acting leaders. */
const goalTowers = (
  id: string,
  outcomeOf: (
    leaders: readonly NodeId[],
    setbacks: Towers["setbacks"],
  ) => Pick<Towers, "shortfall" | "isLate">,
): typeof rentTowers => ({
  ...rentTowers,
  id,
  figure(setbacks, world) {
    const picture = towersOf(world, "rent", RENT_TITLE, NO_COUNTS, setbacks);
    const leaders = membersOf(world).flatMap((one) => (one.state === "leader" ? one.id : []));
    return picture && { ...picture, facts: { ...picture.facts, ...outcomeOf(leaders, setbacks) } };
  },
});

/** In the final challenge, an auditor notices if this node leads. */
const AUDITED = "n4";

export interface Audit extends Towers {
  readonly audited: NodeId;
}

const audit: typeof rentTowers = {
  ...rentTowers,
  id: "audit",
  figure(setbacks, world): Illustration<Audit> | null {
    const picture = towersOf(world, "rent", RENT_TITLE, NO_COUNTS, setbacks);
    if (!picture) return null;
    const isCaught = picture.facts.members.some(
      ({ id, state }) => id === AUDITED && state === "leader",
    );
    const shortfall = isCaught ? "The auditor caught you!" : null;
    return {
      ...picture,
      name: "leader-election/audit",
      facts: { ...picture.facts, audited: AUDITED, shortfall },
    };
  },
};

export interface SlowLink extends Towers {
  /** The latest Election message, and when it was sent. */
  readonly wait: { readonly from: NodeId; readonly to: NodeId; readonly sent: number } | null;
  /** How long a candidate waits for a reply. */
  readonly timeout: number;
}

const slowLink = defineChecks().defineMetric<SlowLink["wait"]>({
  id: "slow-link",
  start: () => null,
  on: {
    send: (wait, { node, peer, data, time }) =>
      (data.message as ElectionMessage).type === "Election"
        ? { from: node, to: peer, sent: time }
        : wait,
  },
  read: () => [],
  figure(wait, world): Illustration<SlowLink> | null {
    const picture = towersOf(world, "rent", RENT_TITLE, NO_COUNTS);
    return (
      picture && {
        ...picture,
        name: "leader-election/slow-link",
        facts: { ...picture.facts, wait, timeout: 0.4 * SECOND },
      }
    );
  },
});

export interface Grid {
  readonly members: readonly Member[];
  /** The election messages since the latest crash. */
  readonly sent: readonly { readonly from: NodeId; readonly to: NodeId; readonly type: string }[];
  /** The number of messages that an exercise asks for. */
  readonly goal: number | null;
}

/** The grid stops recording after this many messages. */
const MAX_SENT = 60;

const gridMetric = (id: string, goal: number | null) =>
  defineChecks().defineMetric<Grid["sent"]>({
    id,
    start: () => [],
    on: {
      crash: () => [],
      send(sent, { node, peer, data }) {
        const { type } = data.message as ElectionMessage;
        const counts = ["Election", "OK", "Coordinator"].includes(type) && sent.length < MAX_SENT;
        return counts ? [...sent, { from: node, to: peer, type }] : sent;
      },
    },
    read: () => [],
    figure: (sent, world): Illustration<Grid> | null =>
      isRing(world) || world.nodes.length > MAX_TOWERS
        ? null
        : {
            type: "illustration",
            name: "leader-election/grid",
            title: "Who sent what to whom?",
            facts: { members: membersOf(world), sent, goal },
          },
  });

export const towers = [
  audit,
  slowLink,
  gridMetric("grid", null),
  gridMetric("grid-goal", 15),
  rentTowers,
  goalTowers("ask-twice", (leaders, setbacks) => {
    if (!leaders.includes("n4")) return { shortfall: null };
    const isLate = setbacks["n4"] === "silenced";
    return { isLate, shortfall: isLate ? null : "n4 won on its first try" };
  }),
  goalTowers("three-crowns", ({ length }) => ({
    shortfall: length === 2 ? "Only 2 of 3 crowns" : null,
  })),
  towersMetric("sent", "cost", "What does the election cost?"),
  towersMetric("support", "votes", "What if every payment needed a majority?"),
];

/** The latest trip of one node's ID around the ring. */
export interface Trip {
  readonly hops: number;
  readonly fate: "traveling" | "discarded" | "lost" | "back";
}

interface Trips {
  readonly trips: Readonly<Record<NodeId, Trip>>;
  /** The number of `Election` messages in the latest election. */
  readonly messages: number;
  /** The latest ID to arrive, and the node that compared it with its own. */
  readonly compared: readonly [candidate: NodeId, receiver: NodeId] | null;
}

export interface Track extends Trips {
  /** The nodes, in clockwise order. */
  readonly members: readonly Member[];
  readonly rent: number;
  /** The number of `Election` messages that an exercise asks for. */
  readonly goal?: number;
}

function ended(state: Trips, id: NodeId, fate: Trip["fate"]): Trips {
  const trip = state.trips[id];
  return trip ? { ...state, trips: { ...state.trips, [id]: { ...trip, fate } } } : state;
}

const NO_TRIPS: Trips = { trips: {}, messages: 0, compared: null };

/** Returns whether an ID has made it around the ring, and no other one is still traveling. */
function isOver({ trips }: Trips): boolean {
  const fates = Object.values(trips).map(({ fate }) => fate);
  return fates.includes("back") && !fates.includes("traveling");
}

const fits = (world: World): boolean => isRing(world) && world.nodes.length <= MAX_SEATS;

export const track = defineChecks<typeof logEvents, ElectionMessage>().defineMetric<Trips>({
  id: "track",
  current: true,
  start: () => NO_TRIPS,
  on: {
    send: {
      Election(before, { candidate }, { node }, world) {
        if (!fits(world)) return before;
        const state = node === candidate && isOver(before) ? NO_TRIPS : before;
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
          title: "The ring algorithm: pass IDs clockwise",
          facts: { ...state, members: membersOf(world), rent: RENT },
        }
      : null,
});

/** Shows the lab's algorithm: the track for the ring, and the towers for the bully. */
export const eitherAlgorithm: typeof track = {
  ...track,
  id: "either-algorithm",
  figure: (state, world) =>
    isRing(world) ? track.figure!(state, world) : towersOf(world, "rent", RENT_TITLE, NO_COUNTS),
};

/** Compares the count with the worst case for one initiator, which is one message short of two laps. */
export const trackGoal: typeof track = {
  ...track,
  id: "track-goal",
  figure(state, world) {
    const picture = track.figure!(state, world) as Illustration<Track> | null;
    const goal = 2 * world.nodes.length - 1;
    return picture && { ...picture, facts: { ...picture.facts, goal } };
  },
};

export const distances: typeof track = {
  ...track,
  id: "distances",
  figure(state, world) {
    const picture = track.figure!(state, world) as Illustration<Track> | null;
    return (
      picture && {
        ...picture,
        name: "leader-election/distances",
        title: "How far does each ID get?",
      }
    );
  },
};
