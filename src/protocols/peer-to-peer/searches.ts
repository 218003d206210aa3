/** Collects the facts for the pictures of the ways to search for a file. */
import { figureMetric, fixedPicture, type Illustration, type NodeSpec, type World } from "#sdk";
import type { NodeConfig } from "./state.ts";

const TTL = 3;
/** The largest swarm that the pictures have room for. */
const MAX_PEERS = 100;

/** An example overlay, in which every peer has the same number of neighbors and no query arrives twice. */
export interface Flood {
  /** The number of peers at each distance from the asker. */
  readonly rings: readonly number[];
  /** The files that Alice looks for, in order. Each holder is a ring's index and a place in that ring. */
  readonly files: readonly {
    readonly name: string;
    readonly holders: readonly (readonly [ring: number, index: number])[];
  }[];
  /** Whether the learner picks a hop limit. Otherwise, the flood reaches everyone. */
  readonly hasLimit: boolean;
}

const WANTED: Flood["files"] = [
  { name: "the update", holders: [[2, 2]] },
  {
    name: "a hit game",
    holders: [
      [1, 4],
      [2, 4],
      [3, 4],
    ],
  },
  { name: "a rare game", holders: [[3, 20]] },
];

const floodMetric = (id: string, facts: Omit<Flood, "rings">) =>
  figureMetric(id, (): Illustration<Flood> => ({
    type: "illustration",
    name: "peer-to-peer/flood",
    title: "An example: three neighbors each",
    facts: { ...facts, rings: Array.from({ length: TTL + 1 }, (_, hop) => 3 << hop) },
  }));

export const floodings = [
  floodMetric("full-flood", {
    files: [{ name: "the update", holders: [[1, 1]] }],
    hasLimit: false,
  }),
  floodMetric("flood", { files: WANTED, hasLimit: true }),
];

export interface Tracker {
  /** The players that have the file in this example. */
  readonly holders: readonly string[];
  readonly isDown: boolean;
}

const HOLDERS = ["Bob", "Carol"];

export const trackers = [false, true].map((isDown) =>
  fixedPicture(
    isDown ? "tracker-down" : "tracker",
    { name: "peer-to-peer/tracker", title: "An example: one index for everyone" },
    { holders: HOLDERS, isDown } satisfies Tracker,
  ),
);

const floods = new WeakMap<NodeSpec, number>();

/** Counts the peers that a query from the last peer reaches over the swarm's overlay, which never changes. */
function floodedIn(world: World): number {
  const start = world.nodes.at(-1)!.spec;
  const known = floods.get(start);
  if (known !== undefined) return known;
  const reached = new Set([start.id]);
  for (let hop = 0; hop < TTL; hop++) {
    const asked = [...reached].flatMap(
      (id) => (world.node(id).spec.config as NodeConfig).neighbors,
    );
    for (const id of asked) reached.add(id);
  }
  floods.set(start, reached.size - 1);
  return reached.size - 1;
}

export interface Searches {
  readonly peers: number;
  /** How many peers a flood of this overlay asks, and about how many a DHT does, which is log₂ N. */
  readonly flooded: number;
  readonly routed: number;
}

export const searches = figureMetric("searches", (world): Illustration<Searches> | null => {
  const peers = world.nodes.length - 1;
  if (peers > MAX_PEERS) return null;
  const flooded = floodedIn(world);
  return {
    type: "illustration",
    name: "peer-to-peer/searches",
    title: "Three ways to find a file",
    facts: { peers, flooded, routed: (peers - 1).toString(2).length },
  };
});

export interface Lookup extends Pick<Tracker, "holders"> {
  /** What the picture explains: the numbers, the key's owner, or a lookup without or with shortcuts. */
  readonly topic: "numbers" | "owner" | "walk" | "shortcuts";
  readonly size: number;
  readonly peers: readonly number[];
  readonly key: number;
  readonly owner: number;
  /** The peers that the lookup visits. Before a lookup, it's only the asker. */
  readonly route: readonly number[];
  /** The finger table of the peer that starts the lookup. */
  readonly fingers: readonly number[];
}

const RING_SIZE = 64;
const RING = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
const ownerOf = (number: number) => RING.find((peer) => peer >= number % RING_SIZE) ?? RING[0]!;
const fingersOf = (peer: number) =>
  [1, 2, 4, 8, 16, 32].map((distance) => ownerOf(peer + distance));

/** Works out the lookup in figure 4 of the Chord paper (Stoica et al. 2003). */
function chordExample(topic: Lookup["topic"]): Lookup {
  const [key, start] = [54, 8];
  const routeFrom = (peer: number): number[] => {
    const next = fingersOf(peer).findLast((to) => to > peer && to < key);
    return [peer, ...(next ? routeFrom(next) : [ownerOf(key)])];
  };
  const routes = {
    numbers: [start],
    owner: [start],
    walk: RING.filter((peer) => peer >= start && peer <= ownerOf(key)),
    shortcuts: routeFrom(start),
  };
  return {
    topic,
    size: RING_SIZE,
    peers: RING,
    key,
    owner: ownerOf(key),
    route: routes[topic],
    fingers: fingersOf(start),
    holders: HOLDERS,
  };
}

const lookupMetric = (id: string, facts: Lookup) =>
  figureMetric(id, (): Illustration<Lookup> => ({
    type: "illustration",
    name: "peer-to-peer/lookup",
    title: "An example: a ring numbered 0 to 63",
    facts,
  }));

export interface Shortcuts {
  readonly size: number;
  readonly start: number;
  /** Each peer's finger table. */
  readonly tables: Readonly<Record<number, readonly number[]>>;
  /** The lookups that the learner has to route, if any. */
  readonly errands: readonly Errand[];
}

export interface Errand {
  readonly asker: string;
  readonly start: number;
  readonly key: number;
  /** A peer that has left, but is still in the finger tables. */
  readonly departed: number | null;
}

const ROUTING: Shortcuts = {
  size: RING_SIZE,
  start: 56,
  tables: Object.fromEntries(RING.map((peer) => [peer, fingersOf(peer)])),
  errands: [
    { asker: "Dave", start: 56, key: 45, departed: null },
    { asker: "Alice", start: 8, key: 40, departed: 42 },
  ],
};

const shortcutsMetric = (id: string, facts: Shortcuts) =>
  figureMetric(id, (): Illustration<Shortcuts> => ({
    type: "illustration",
    name: "peer-to-peer/shortcuts",
    title: "An example: a ring numbered 0 to 63",
    facts,
  }));

export interface Joins {
  readonly size: number;
  readonly peers: readonly number[];
  /** Each file's number, and the peer that lists it before anyone joins. */
  readonly files: readonly { readonly key: number; readonly owner: number }[];
  /** The places where a peer can join, each with its ring neighbors and the files that it would take over. */
  readonly seats: readonly {
    readonly number: number;
    readonly predecessor: number;
    readonly successor: number;
    readonly moved: readonly number[];
  }[];
  /** Whether the newcomer has crashed, so that her successor has her listings again. */
  readonly hasCrashed: boolean;
}

const FILES = [11, 24, 30, 36, 44, 54, 59];

const JOINS: Omit<Joins, "hasCrashed"> = {
  size: RING_SIZE,
  peers: RING,
  files: FILES.map((key) => ({ key, owner: ownerOf(key) })),
  seats: [26, 45, 61].map((number) => {
    const predecessor = RING.findLast((peer) => peer < number)!;
    const moved = FILES.filter((key) => key > predecessor && key <= number);
    return { number, predecessor, successor: ownerOf(number), moved };
  }),
};

const joinMetric = (id: string, hasCrashed: boolean) =>
  figureMetric(id, (): Illustration<Joins> => ({
    type: "illustration",
    name: "peer-to-peer/join",
    title: "An example: a ring numbered 0 to 63",
    facts: { ...JOINS, hasCrashed },
  }));

export const lookups = [
  joinMetric("join", false),
  joinMetric("leave", true),
  shortcutsMetric("fingers", { ...ROUTING, start: 8, errands: [] }),
  shortcutsMetric("route", ROUTING),
  lookupMetric("numbers", chordExample("numbers")),
  lookupMetric("ring", chordExample("owner")),
  lookupMetric("walk", chordExample("walk")),
  lookupMetric("lookup", chordExample("shortcuts")),
];
