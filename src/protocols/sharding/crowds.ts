/** Collects the facts for the pictures of the visitors' reads, and of how keys find their shards. */
import {
  contextOf,
  figureMetric,
  numberOf,
  SECOND,
  type Illustration,
  type NodeId,
  type World,
} from "#sdk";
import { sum } from "./balancer.ts";
import { countersIn, MAX_COUNTERS, type Counter } from "./depot.ts";
import { capacity, capacityOf, withKeys, type Loads } from "./metrics.ts";
import { formatRange, rangeAt, slotOf, SLOTS, type RangeMap } from "./ranges.ts";
import { directoryIn, mapIn, shards } from "./selectors.ts";
import { HOT_KEY, SALTS, SCANNED, type Web } from "./web.ts";

/** The number of slots in each bar of the histogram. */
const BAR = 25;
const MAX_RANGES = 12;
const MAX_SHARDS = 100;

const ownerOf = (key: number, world: World) =>
  rangeAt(mapIn(world), slotOf(key, world.settings))?.owner ?? "";
const percentOf = ({ reads }: Loads, id: NodeId) =>
  (100 * (reads[id] ?? 0)) / (sum(Object.values(reads)) || 1);

/** Rounds percentages so that they still add up. The largest one is always rounded to the nearest whole number. */
function roundTogether(exact: readonly number[]): number[] {
  const rounded = exact.map((percent) => Math.round(percent));
  const missing = Math.round(sum(exact)) - sum(rounded);
  const adjusted = exact
    .map((percent, i) => ({ i, error: missing * (percent - Math.round(percent)) }))
    .filter(({ i }) => i !== exact.indexOf(Math.max(...exact)))
    .toSorted((a, b) => b.error - a.error)
    .slice(0, Math.abs(missing));
  return rounded.map((n, i) => n + (adjusted.some((one) => one.i === i) ? Math.sign(missing) : 0));
}

/** Returns the owner of the hot key, or of each of its salted copies. */
function pandaOwners(world: World, traffic = world.settings.parameters["traffic"]!): NodeId[] {
  const copies = { "hot-key": 1, salted: SALTS }[traffic] ?? 0;
  return Array.from({ length: copies }, (_, salt) => ownerOf(HOT_KEY + salt, world));
}

export interface Crowd {
  readonly counters: readonly (Counter & { readonly percent: number; readonly pandas: number })[];
  readonly map: RangeMap;
  /** The reads behind the percentages, over equal parts of the key space. */
  readonly bars: readonly { readonly percent: number; readonly owner: NodeId }[];
  /** The move that the directory has ordered. */
  readonly move: string | null;
  /** The news story that makes some keys popular. */
  readonly cause: "storm" | "panda" | null;
  readonly isHashed: boolean;
  /** The highest key so far, if the visitors want only the newest packages. */
  readonly newest?: number | undefined;
  /** The highest percentage of the reads that the learner's task allows on one shard. */
  readonly limit?: number | undefined;
}

function barsOf(perKey: Loads["perKey"], world: World): Crowd["bars"] {
  const map = mapIn(world);
  const counts = Array.from({ length: SLOTS }, () => 0);
  for (const [key, count] of Object.entries(perKey))
    counts[slotOf(Number(key), world.settings)]! += count;
  const total = sum(counts) || 1;
  return Array.from({ length: SLOTS / BAR }, (_, i) => {
    const reads = counts.slice(i * BAR, (i + 1) * BAR);
    const all = sum(reads);
    // A bar that spans two ranges belongs to the one that gets most of its reads.
    const median = reads.findIndex((_count, n) => 2 * sum(reads.slice(0, n + 1)) >= all);
    return { percent: (100 * all) / total, owner: rangeAt(map, i * BAR + median)?.owner ?? "" };
  });
}

function moveIn(world: World): string | null {
  const { move } = directoryIn(world);
  return move ? `${formatRange(move.range)} to ${move.range.owner}` : null;
}

/** Counts each refused read for the shard that refused it, until the web server sends it to the new owner. */
function withRefused(loads: Loads, world: World): Loads {
  const reads = { ...loads.reads };
  for (const { shard, batch, keys } of contextOf<Web>(world.node("web"))?.refused ?? [])
    if (batch >= loads.first) reads[shard] = (reads[shard] ?? 0) + keys.length;
  return { ...loads, reads };
}

function crowdIn(loads: Loads, world: World): Illustration<Crowd> {
  const holders = pandaOwners(world);
  const counters = countersIn(world);
  const asked = withRefused(loads, world);
  const percents = roundTogether(counters.map(({ id }) => percentOf(asked, id)));
  const { traffic, placement } = world.settings.parameters;
  const { keys } = loads.latest;
  // A hot spot that keeps moving would leave a smear, so its chart shows only the latest batch.
  const isMoving = traffic === "newest" && placement !== "hash";
  return {
    type: "illustration",
    name: "sharding/crowd",
    title: "Who gets the reads?",
    facts: {
      counters: counters.map((counter, i) => ({
        ...counter,
        percent: percents[i]!,
        pandas: holders.filter((id) => id === counter.id).length,
      })),
      map: mapIn(world).slice(0, MAX_RANGES),
      bars: barsOf(isMoving ? withKeys({}, keys) : loads.perKey, world),
      isHashed: placement === "hash",
      newest: traffic === "newest" && keys.length > 0 ? Math.max(...keys) : undefined,
      cause: traffic === "hot-range" ? "storm" : holders.length > 0 ? "panda" : null,
      move: moveIn(world),
    },
  };
}

export interface Lobby extends Omit<Crowd, "counters" | "cause"> {
  /** Each shard's percentage of the reads. A hot one got more than twice its fair share. */
  readonly counters: readonly (Counter & { readonly percent: number; readonly isHot: boolean })[];
  /** Whether any of the reads that ended most recently failed. */
  readonly isFailing: boolean;
}

/** Batches are sent once per second, so an older one means that the reads have stopped. */
const MAX_BATCH_AGE = 1.5 * SECOND;

/** Shows the lab's whole cluster with the same reads that its gauge counts. */
function lobbyIn(loads: Loads, world: World): Illustration<Lobby> | null {
  if (shards.all(world).length > MAX_COUNTERS) return null;
  const { parameters } = world.settings;
  const hasStopped = world.time - loads.latest.at > MAX_BATCH_AGE;
  const counters = countersIn(world);
  const exact = counters.map(({ id }) => (hasStopped ? 0 : percentOf(loads, id)));
  const percents = roundTogether(exact);
  return {
    type: "illustration",
    name: "sharding/lobby",
    title: "Who gets the reads?",
    facts: {
      counters: counters.map((counter, i) => ({
        ...counter,
        percent: percents[i]!,
        isHot: exact[i]! > 2 * (100 / counters.length),
      })),
      map: mapIn(world),
      bars: barsOf(hasStopped ? {} : loads.perKey, world),
      move: moveIn(world),
      isHashed: parameters["placement"] === "hash",
      isFailing: loads.tallies.slice(-2).some(({ failed }) => failed > 0),
    },
  };
}

export interface Hall {
  /** A shard's `load` is the fraction of its capacity that's in use when the busiest shard is full. */
  readonly shards: readonly {
    readonly id: NodeId;
    readonly hasPanda: boolean;
    readonly load: number;
  }[];
  /** The busiest shard, its percentage of the reads, and the part of that which is for the hot key. */
  readonly busiest: { readonly id: NodeId; readonly percent: number; readonly hot: number };
  /** How many machines' work the cluster does, once that is known. */
  readonly worth: number | null;
}

function hallIn(loads: Loads, world: World): Illustration<Hall> {
  const ids = shards.names(world).slice(0, MAX_SHARDS);
  // The pandas match the reads that were counted, which lag behind a change of traffic.
  const holders = pandaOwners(world, loads.traffic.split(" ")[0] || undefined);
  const id = ids.reduce((a, b) => ((loads.reads[b] ?? 0) > (loads.reads[a] ?? 0) ? b : a));
  const percent = percentOf(loads, id);
  const part = holders.filter((holder) => holder === id).length / (holders.length || 1);
  return {
    type: "illustration",
    name: "sharding/hall",
    title: "Which shard is the busiest?",
    facts: {
      shards: ids.map((one) => ({
        id: one,
        hasPanda: holders.includes(one),
        load: (loads.reads[one] ?? 0) / (loads.reads[id] || 1),
      })),
      busiest: { id, percent, hot: 100 * numberOf(world.settings.parameters["hot-share"]) * part },
      worth: capacityOf(loads, world),
    },
  };
}

export const crowd = { ...capacity, id: "crowd", read: () => [], plots: () => [], figure: crowdIn };
/** Defines the crowd for a task, which has a limit for each kind of traffic. */
const limitedCrowd = (id: string, limits: Readonly<Record<string, number>>) => ({
  ...crowd,
  id,
  figure(loads: Loads, world: World): Illustration<Crowd> {
    const picture = crowdIn(loads, world);
    const limit = limits[world.settings.parameters["traffic"]!];
    return { ...picture, facts: { ...picture.facts, limit } };
  },
});
export const limitedCrowds = [
  limitedCrowd("two-moves", { "hot-range": 35 }),
  limitedCrowd("first-storm", { "hot-range": 45 }),
  limitedCrowd("busy-week", { "hot-range": 38, salted: 40 }),
  limitedCrowd("on-tv", { "hot-key": 50, salted: 50 }),
];
/** Shows only the counters and their crowds, for the lesson's first comparison. */
export const rush = {
  ...crowd,
  id: "rush",
  figure: (loads: Loads, world: World): Illustration<Crowd> => ({
    ...crowdIn(loads, world),
    name: "sharding/rush",
    title: "Can the table keep up with its readers?",
  }),
};
export const hall = { ...crowd, id: "hall", figure: hallIn };
export const lobby = { ...crowd, id: "lobby", figure: lobbyIn };

export interface Sorting {
  readonly counters: readonly Counter[];
  readonly isHashed: boolean;
  readonly parcels: readonly {
    readonly key: number;
    readonly slot: number;
    readonly owner: NodeId;
  }[];
}

/** Follows these keys to their slots and their shards. */
const sortingOf = (keys: readonly number[], world: World): Sorting => ({
  counters: countersIn(world),
  isHashed: world.settings.parameters["placement"] === "hash",
  parcels: keys.map((key) => ({
    key,
    slot: slotOf(key, world.settings),
    owner: ownerOf(key, world),
  })),
});

export const hashing = figureMetric("hashing", (world): Illustration<Sorting> => ({
  type: "illustration",
  name: "sharding/sorting",
  title: "Three neighbors part ways",
  facts: sortingOf([781, 782, 783], world),
}));

export const scan = figureMetric("scan", (world): Illustration<Sorting> => ({
  type: "illustration",
  name: "sharding/scan",
  title: `Who has packages ${SCANNED[0]} to ${SCANNED.at(-1)}?`,
  facts: sortingOf(SCANNED, world),
}));

export interface Joining {
  /** The index of each box's shard, before and after a shard is added. */
  readonly boxes: readonly { readonly before: number; readonly after: number }[];
}

/** Twenty boxes are one full cycle for four and five shards. */
const BOXES = Array.from({ length: 20 }, (_, i) => i);

/** Shows where “key mod N” would put twenty keys. */
export const modulo = figureMetric("modulo", (): Illustration<Joining> => ({
  type: "illustration",
  name: "sharding/joining",
  title: "What if the remainder picked the shard?",
  facts: {
    boxes: BOXES.map((key) => ({ before: key % 4, after: key % 5 })),
  },
}));

/** Lets the learner move some of twenty fixed partitions to a fifth shard. */
export const partitions = figureMetric("partitions", (): Illustration<null> => ({
  type: "illustration",
  name: "sharding/partitions",
  title: "Which partitions should the new shard take?",
  facts: null,
}));

export interface Ceiling {
  /** How many machines' work a cluster of each size can do, and the value that no size exceeds. */
  readonly sizes: readonly { readonly shards: number; readonly worth: number }[];
  readonly limit: number;
}

export const ceiling = figureMetric("ceiling", (world): Illustration<Ceiling> => {
  const hot = numberOf(world.settings.parameters["hot-share"]);
  const sizes = [1, 2, 5, 10, 100, 1_000].map((n) => ({
    shards: n,
    worth: 1 / (hot + (1 - hot) / n),
  }));
  return {
    type: "illustration",
    name: "sharding/ceiling",
    title: "How many machines’ work can the cluster do?",
    facts: { sizes, limit: hot > 0 ? 1 / hot : sizes.at(-1)!.worth },
  };
});

export const shardKey = figureMetric("shard-key", (): Illustration<null> => ({
  type: "illustration",
  name: "sharding/shard-key",
  title: "Where do the 12 newest packages go?",
  facts: null,
}));
