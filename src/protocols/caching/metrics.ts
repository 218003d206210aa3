/** Measures how many reads reach the database, compares that with the formulas, and marks stale reads. */
import {
  scaleByWorkload,
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  MILLISECOND,
  nodeSelectors,
  numeral,
  plural,
  SECOND,
  faultAtStart,
  faultWhileMeasuring,
  formulaNote,
  isDisturbance,
  numberOf,
  ruleOn,
  slidingWindow,
  totalsAt,
  withSample,
  type Annotation,
  type Card,
  type Illustration,
  type Micros,
  type Token,
  type ThinkTime,
  type World,
  type SlidingWindow,
  type StepView,
  type VisualMetric,
} from "#sdk";
import { ttlIn, type Cache } from "./cache.ts";
import { dishOn, rulesIn, type Cafeteria } from "./cafeteria.ts";
import { QUERY } from "./database.ts";
import { staleRead, type logEvents } from "./text.ts";
import { SINGLE_FLIGHT, type CachingMessage } from "./messages.ts";
import {
  missedWrite,
  notWriteBack,
  onceAcknowledged,
  withAcknowledgment,
  withWrite,
  type Write,
} from "./writes.ts";

const { defineMetric } = defineChecks<typeof logEvents, CachingMessage>();

/** The average delay of a message, in µs. */
const HOP = 10 * MILLISECOND;
/** The time from a miss until the cache is refilled, in µs. It takes four messages and a query. */
export const REFILL = 4 * HOP + QUERY;

/** Returns the queries that one expiration causes without single flight, if the refill takes `seconds`. */
export const stampede = (readsPerSecond: number, seconds: number): number =>
  1 + readsPerSecond * seconds;
/** Returns the hit rate, from 0 to 1, of a key that gets this many reads per TTL after each miss. */
export const hitRate = (readsInOneLife: number): number => readsInOneLife / (1 + readsInOneLife);

/** Returns the total rate of automatic reads, assuming that they all hit. */
export function readsPerSecond(world: World): number {
  const servers = nodeSelectors("client").all(world);
  const { thinkLow, thinkHigh } = servers[0]!.spec.config as ThinkTime;
  const pause = scaleByWorkload((thinkLow + thinkHigh) / 2, world.settings.parameters["workload"]);
  return (servers.length * SECOND) / (pause + 2 * HOP);
}

/** The delays for which {@link HOP} is a good estimate. */
const DELAYS = [0.8 * HOP, 1.2 * HOP] as const;

/** Names an assumption about the workload that both formulas make and that fails, or returns null. */
function workloadFault({ settings: { parameters } }: World): string | null {
  if (parameters["workload"] === "off") return "automatic requests are off";
  return numberOf(parameters["writes"]) > 0 ? "some requests are writes" : null;
}

const changesSettings = ({ events }: StepView): boolean =>
  events.some(
    (event) => event.type === "intervention" && ["set", "rule"].includes(event.data.what.type),
  );

/** Returns a dot for each query, up to 100. */
const queryDots = (count: number): Token[] =>
  Array.from({ length: Math.min(count, 100) }, () => ({ tone: "candidate" }));

interface Herd {
  /** Queries sent since the copy was last removed, whether or not they reached the database. */
  readonly queries: number;
  /** Whether a copy has been removed yet. Until then, the queries only warm the cache. */
  readonly wasRemoved: boolean;
  /** The first fault or change of settings since the copy was last removed. */
  readonly fault: string | null;
  /** The number of queries that the database is running. `past` holds its history. */
  readonly running: number;
  readonly past: readonly (readonly [seconds: number, running: number])[];
}

const SHOWN = 400;
const run = (herd: Herd, running: number, time: number): Herd => ({
  ...herd,
  running,
  past: [...herd.past, [time / SECOND, running] as const].slice(-SHOWN),
});
const resetQueries = (herd: Herd, world: World): Herd => ({
  ...herd,
  queries: 0,
  wasRemoved: true,
  fault: herd.fault && faultAtStart(world, DELAYS),
});

export const herd = defineMetric<Herd>({
  id: "herd",
  start: () => ({ queries: 0, wasRemoved: false, fault: null, running: 0, past: [[0, 0]] }),
  on: {
    log: {
      expired: (state, _, __, world) => resetQueries(state, world),
      deleted: (state, _, __, world) => resetQueries(state, world),
    },
    crash: (state, { node, time }, world) =>
      node === "db" ? run(state, 0, time) : node === "cache" ? resetQueries(state, world) : state,
    deliver: { Query: (state, _, { time }) => run(state, state.running + 1, time) },
    send: {
      Query: (state) => ({ ...state, queries: state.queries + 1 }),
      Row: (state, _, { time }) => run(state, state.running - 1, time),
    },
  },
  step(state, step, world) {
    if (!step.events.some(isDisturbance)) return state;
    const change = changesSettings(step) ? "a setting changed during this measurement" : null;
    return { ...state, fault: faultWhileMeasuring(state.fault, step, world, DELAYS) ?? change };
  },
  read: ({ queries, wasRemoved }) => [
    metricValue("queries", "queries since the copy expired", wasRemoved ? queries : 0),
  ],
  plots: ({ past, running }, { time, nodes }) => [
    {
      id: "queries",
      title: "Queries at the database",
      x: axis("time", { unit: "s" }),
      // Each web server runs one query at a time. The other two nodes are the cache and the database.
      y: axis("waiting for an answer", { from: 0, to: nodes.length - 2 }),
      series: [measuredSeries("now", "queries", "steps", [...past, [time / SECOND, running]])],
    },
  ],
  figure({ queries, fault: pastFault }, world) {
    const single = ruleOn(world.settings, SINGLE_FLIGHT);
    const computed = single ? 1 : Math.round(stampede(readsPerSecond(world), REFILL / SECOND));
    const isCapped = computed > 1 + nodeSelectors("client").all(world).length;
    const fault =
      workloadFault(world) ??
      pastFault ??
      (isCapped ? "a web server sends only one query at a time" : null);
    const card: Card = {
      title: "db",
      emblem: queries > 1 ? "pouting-face" : "slightly-smiling-face",
      value: plural(queries, "{n} query", "{n} queries"),
      tokens: queryDots(queries),
      tokensPerLine: 20,
      severity: queries > 1 ? "bad" : "good",
    };
    return {
      type: "cards",
      title: "Since the copy expired",
      rows: [{ cards: [card] }],
      below: fault === null ? `Formula: ${numeral(computed)}` : formulaNote(fault),
    };
  },
});

/** The reads that have ended since the settings last changed, including those that bypassed the cache or failed. */
interface Reads {
  readonly all: number;
  readonly hits: number;
  readonly queries: number;
  /** When the first queries were sent. */
  readonly asked: readonly Micros[];
  /** The first change to the menu, and the hits since then that returned an older version. */
  readonly change: { readonly at: Micros; readonly version: number } | null;
  readonly wrong: number;
  /** Has a sample of 1 for each recent hit and 0 for each other read. */
  readonly recent: SlidingWindow;
  readonly fault: string | null;
}

const MOST_ASKED = 12;
const NO_READS: Reads = {
  all: 0,
  hits: 0,
  queries: 0,
  asked: [],
  change: null,
  wrong: 0,
  recent: slidingWindow(10 * SECOND),
  fault: null,
};

/** The formula ignores the refill time and the spacing of reads, so both have to be this many times below the TTL. */
const NEGLIGIBLE = 5;

/** Names the assumption of {@link hitRate} that fails, or returns null. */
function hitFormulaFault({ fault }: Reads, world: World): string | null {
  const other = workloadFault(world) ?? fault;
  if (other !== null) return other;
  if (!ruleOn(world.settings, SINGLE_FLIGHT)) return "single flight is off";
  const gap = Math.max(REFILL, SECOND / readsPerSecond(world));
  return ttlIn(world.settings) < NEGLIGIBLE * gap ? "the time to live is too short" : null;
}

export const hits = defineMetric<Reads>({
  id: "hits",
  start: () => NO_READS,
  on: {
    send: {
      Query: (reads, _, { time }) => ({
        ...reads,
        queries: reads.queries + 1,
        asked: [...reads.asked, time].slice(0, MOST_ASKED),
      }),
      Hit: (reads, { version }) =>
        version !== null && version < (reads.change?.version ?? 0)
          ? { ...reads, wrong: reads.wrong + 1 }
          : reads,
    },
    log: {
      committed: (reads, { version }, { time }) =>
        reads.change ? reads : { ...reads, change: { at: time, version: version ?? 0 } },
    },
  },
  step(reads, step, world) {
    const { events } = step;
    if (changesSettings(step)) return { ...NO_READS, fault: faultAtStart(world, DELAYS) };
    const fault = faultWhileMeasuring(reads.fault, step, world, DELAYS);
    if (!events.some((event) => event.type === "return" && event.data.operation.f === "read"))
      return fault === reads.fault ? reads : { ...reads, fault };
    const hit = Number(
      events.some((event) => event.type === "deliver" && event.data.message.type === "Hit"),
    );
    const recent = withSample(reads.recent, world.time, hit);
    return { ...reads, all: reads.all + 1, hits: reads.hits + hit, recent, fault };
  },
  measuredAt: ({ recent }) => recent.latest,
  staleAfter: 10 * SECOND,
  read({ recent }, { time }) {
    const { mean } = totalsAt(recent, time);
    const share = mean && Math.round(1_000 * mean) / 10;
    return [
      metricValue("hits", "hit rate in the last 10 s", share, { unit: "%", kind: "availability" }),
    ];
  },
  figure(reads, world) {
    const { all } = reads;
    if (all === 0) return null;
    const computed = hitRate((readsPerSecond(world) * ttlIn(world.settings)) / SECOND);
    const fault = hitFormulaFault(reads, world);
    const queries = Math.round((1_000 * reads.queries) / all);
    const cards: Card[] = [
      {
        title: "cache",
        tone: "follower",
        emblem: "high-voltage",
        value: `${Math.round((100 * reads.hits) / all)}% hits`,
        meter: { value: reads.hits, max: all },
      },
      {
        title: "db",
        tone: "candidate",
        value: plural(queries, "{n} query", "{n} queries"),
        tokens: queryDots(Math.min(queries, 52)),
        tokensPerLine: queries > 30 ? 13 : 10,
      },
    ];
    return {
      type: "cards",
      title: "For every 1,000 reads",
      rows: [{ cards }],
      below: fault === null ? `Formula: ${(100 * computed).toFixed(1)}% hits` : formulaNote(fault),
    };
  },
});

export interface Crowd extends Pick<Cafeteria, "policy" | "onMiss"> {
  /** Where each web server's read is: waiting for the database, told to wait, or neither. */
  readonly places: readonly ("kitchen" | "board" | "hall")[];
  readonly copy: string | null;
  readonly menu: string;
  readonly queries: number;
  /** Whether each web server was told to wait and then got a hit, since the copy last expired. */
  readonly served: readonly boolean[];
}

const CROWD = 100;
const caches = nodeSelectors<Cache>("cache");

interface Rush {
  /** The queries since the copy last expired, or null until it first does. */
  readonly queries: number | null;
  /** These are the times of the first of those queries. */
  readonly sent: readonly Micros[];
  readonly places: Readonly<Record<string, Crowd["places"][number]>>;
  readonly served: readonly string[];
}

const moveTo =
  (place: Crowd["places"][number]) =>
  (rush: Rush, _: unknown, { node }: { readonly node: string }): Rush =>
    (rush.places[node] ?? "hall") === place || Number(node.slice(1)) > CROWD
      ? rush
      : { ...rush, places: { ...rush.places, [node]: place } };

const MOVES = {
  Miss: moveTo("kitchen"),
  Wait: moveTo("board"),
  Hit: moveTo("hall"),
  Row: moveTo("hall"),
};

/** Draws the stampede for the lesson's scenes. */
export const crowd = defineMetric<Rush>({
  id: "crowd",
  start: () => ({ queries: null, sent: [], places: {}, served: [] }),
  on: {
    log: { expired: (rush) => ({ ...rush, queries: 0, sent: [], served: [] }) },
    send: {
      Query: (rush, _, { time }) =>
        rush.queries === null
          ? rush
          : { ...rush, queries: rush.queries + 1, sent: [...rush.sent, time].slice(0, CROWD) },
    },
    deliver: {
      ...MOVES,
      Hit(rush, message, event) {
        const { node } = event;
        const hasWaited = rush.queries !== null && rush.places[node] === "board";
        const served = hasWaited ? [...rush.served, node].slice(-CROWD) : rush.served;
        return MOVES.Hit(hasWaited ? { ...rush, served } : rush, message, event);
      },
    },
  },
  read: () => [],
  plots: ({ queries, sent }, { time }) => [
    {
      id: "queries-sent",
      title: "How many queries for one refill?",
      x: axis("time", { unit: "s" }),
      y: axis("queries sent", { from: 0 }),
      series: [
        measuredSeries("sent", "queries", "steps", [
          [0, 0],
          ...sent.map((at, i) => [at / SECOND, i + 1] as const),
          [time / SECOND, queries ?? 0],
        ]),
      ],
    },
  ],
  figure({ queries, places, served }, world): Illustration<Crowd> {
    const copy = caches.getContext(caches.one(world))?.copy;
    const servers = nodeSelectors("client").all(world).slice(0, CROWD);
    return {
      type: "illustration",
      name: "caching/crowd",
      title: "The noon rush",
      facts: {
        places: servers.map(({ spec }) => places[spec.id] ?? "hall"),
        copy: copy ? String(copy.value) : null,
        menu: dishOn(world.node("db").disk),
        queries: queries ?? 0,
        served: servers.map(({ spec }) => served.includes(spec.id)),
        ...rulesIn(world.settings),
      },
    };
  },
});

/** Draws the crowd for the final challenge, which counts every query that reaches the database. */
export const noonRush = defineMetric<Rush>({
  id: "rush",
  start: () => ({ queries: 0, sent: [], places: {}, served: [] }),
  on: {
    deliver: { ...MOVES, Query: (before) => ({ ...before, queries: (before.queries ?? 0) + 1 }) },
  },
  read: () => [],
  figure: (state, world) => crowd.figure!(state, world),
});

/** The hits and the queries per 1,000 reads. */
export interface Thousand {
  readonly hits: number;
  readonly queries: number;
}

function perThousand(reads: Reads): Thousand {
  const scaled = (count: number): number => Math.round((1_000 * count) / (reads.all || 1));
  return { hits: scaled(reads.hits), queries: scaled(reads.queries) };
}

/** Draws the hit rate for the lesson's scenes. */
export const thousand: VisualMetric<Reads> = {
  ...hits,
  id: "thousand",
  read: () => [],
  figure: (reads): Illustration<Thousand> => ({
    type: "illustration",
    name: "caching/reads",
    title: "For every 1,000 reads",
    facts: perThousand(reads),
  }),
};

export interface Lifetimes extends Pick<Reads, "asked" | "change" | "wrong"> {
  /** The time to live, in seconds. */
  readonly ttl: number;
}

/** Draws each copy's lifetime, with the queries and the stale reads that result. */
export const lifetimes: VisualMetric<Reads> = {
  ...thousand,
  id: "lifetimes",
  figure: (reads, { settings }): Illustration<Lifetimes> => ({
    type: "illustration",
    name: "caching/lifetimes",
    title: "The two costs of a TTL",
    facts: {
      asked: reads.asked,
      change: reads.change,
      wrong: reads.wrong,
      ttl: ttlIn(settings) / SECOND,
    },
  }),
};

interface Staleness {
  readonly writes: readonly Write[];
  readonly annotation: Annotation | null;
}

/** Marks every stale read at the web server that got it. */
export const staleness = defineMetric<Staleness>({
  id: "staleness",
  start: () => ({ writes: [], annotation: null }),
  on: {
    log: {
      committed: (state, row, { time }, { settings }) =>
        notWriteBack(settings) ? { ...state, writes: withWrite(state.writes, row, time) } : state,
      "kept-back": (state, { value }, { time }) => ({
        ...state,
        writes: withWrite(state.writes, { value }, time),
      }),
    },
    return(state, { node, id, time, data: result }, { settings }) {
      if (result.operation.f === "write")
        return { ...state, writes: withAcknowledgment(state.writes, result, time, settings) };
      const missed = missedWrite(state.writes, result, onceAcknowledged, settings);
      if (!missed) return state;
      const text = staleRead(node, result, missed);
      return { ...state, annotation: { node, word: "stale", cause: id, ...text } };
    },
  },
  read: () => [],
  annotate: ({ annotation }, before) => (annotation === before.annotation ? null : annotation),
});
