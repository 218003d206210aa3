/**
 * Measures latency by algorithm and the lengths of the queues, and compares them with published formulas.
 * Measurement restarts when the load, speed, or weight changes. A formula is shown only if nothing has failed since
 * then.
 */
import {
  axis,
  defineChecks,
  errorCount,
  measuredSeries,
  metricValue,
  MILLISECOND,
  percentile,
  publishedSeries,
  anyFault,
  computedValue,
  faultSince,
  formulaNote,
  numberOf,
  trackFault,
  type Micros,
  type NodeId,
  type QueueConfig,
  type Series,
  type World,
  type LastFault,
  type MetricValue,
} from "#sdk";
import { ALGORITHMS, type Algorithm } from "./algorithms.ts";
import { loadIn } from "./client.ts";
import type { BalancerMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { mm1Time, supermarketTime, tailOf } from "./published.ts";
import { isServer, queueAt, serversIn } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents, BalancerMessage>();

export const ALGORITHM_NAMES: Readonly<Record<Algorithm, string>> = {
  "round-robin": "round robin",
  random: "random",
  "least-connections": "least connections",
  "two-choices": "two choices",
  weighted: "weighted",
};

function algorithmIn({ settings }: World): Algorithm {
  return settings.parameters["algorithm"] as Algorithm;
}

// ── Latencies ─────────────────────────────────────────────────────────────────────────────────────────────────

/** The number of recent requests that the percentiles cover. */
const SAMPLE = 300;
/** The fewest requests for which a tail percentile is shown. */
const MIN_SAMPLES = 20;

interface Latencies {
  /** The settings that were measured. Changing them discards the samples. */
  readonly setting: string;
  /** The most recent changes of algorithm, oldest first. */
  readonly turns: readonly { readonly from: Micros; readonly algorithm: Algorithm }[];
  /**
   * The latencies in ms, oldest first, grouped by the algorithm in use when the request began. A failure counts as
   * Infinity.
   */
  readonly taken: Partial<Readonly<Record<Algorithm, readonly number[]>>>;
  /** The number of requests that were sent to a crashed server. */
  readonly dead: number;
  readonly answeredAt: Micros | null;
}

/** Wraps a function of the settings so that it runs once per change of settings instead of once per step. */
function perSettings(describe: (world: World) => string): (world: World) => string {
  const cache = new WeakMap<World["settings"], string>();
  return (world) => {
    let text = cache.get(world.settings);
    if (text === undefined) cache.set(world.settings, (text = describe(world)));
    return text;
  };
}

const settingOf = perSettings(({ settings: { parameters } }) =>
  [parameters["load"], parameters["speed"], parameters["weight"]].join(" "),
);

/** Caches the sorted latencies, because the page reads them far more often than they change. */
const sortCache = new WeakMap<readonly number[], ArrayLike<number>>();

function ordered(taken: readonly number[] = []): ArrayLike<number> {
  let sorted = sortCache.get(taken);
  if (sorted === undefined) sortCache.set(taken, (sorted = new Float64Array(taken).sort()));
  return sorted;
}

/** Creates a percentile's value. It has no number if the request at that rank failed. */
function latencyValue(id: string, label: string, ms: number | null, bad = false): MetricValue {
  const style = { unit: "ms", kind: "latency", tone: bad ? "bad" : "plain" } as const;
  if (ms !== Infinity) return metricValue(id, label, ms, style);
  return metricValue(id, label, null, {
    ...style,
    note: "Too many recent requests failed or timed out.",
  });
}

/** Measures the p50 and p99 of recent requests, and counts the requests that were sent to a crashed server. */
export const latencyPercentiles = defineMetric<Latencies>({
  id: "latency",
  start: (world) => ({
    setting: settingOf(world),
    turns: [{ from: 0, algorithm: algorithmIn(world) }],
    taken: {},
    dead: 0,
    answeredAt: null,
  }),
  on: {
    return(state, { time, data: { outcome, began } }) {
      const { turns, taken } = state;
      const { algorithm } = turns.findLast(({ from }) => from <= began) ?? turns[0]!;
      const latencies = (taken[algorithm] ?? []).slice(1 - SAMPLE);
      latencies.push(outcome === "ok" ? (time - began) / MILLISECOND : Infinity);
      const answeredAt = outcome === "ok" ? time : state.answeredAt;
      return { ...state, answeredAt, taken: { ...taken, [algorithm]: latencies } };
    },
    drop: {
      Request: (state, _, { peer, data: { reason } }, world) =>
        reason === "crashed" && isServer(world.node(peer))
          ? { ...state, dead: state.dead + 1 }
          : state,
    },
  },
  step(state, _, world) {
    let next = state;
    const setting = settingOf(world);
    if (setting !== next.setting) next = { ...next, setting, taken: {} };
    const algorithm = algorithmIn(world);
    if (algorithm !== next.turns.at(-1)!.algorithm)
      next = { ...next, turns: [...next.turns, { from: world.time, algorithm }].slice(-20) };
    return next;
  },
  measuredAt: ({ answeredAt }) => answeredAt,
  read({ taken, turns, dead }) {
    const sorted = ordered(taken[turns.at(-1)!.algorithm]);
    const half = percentile(sorted, 0.5);
    const tail = sorted.length < MIN_SAMPLES ? null : percentile(sorted, 0.99);
    const bad = half !== null && tail !== null && tail > 10 * half;
    return [
      latencyValue("p50", "median (p50)", half),
      latencyValue("p99", "p99", tail, bad),
      errorCount("dead", "sent to crashed servers", dead),
    ];
  },
  plots({ taken }) {
    const names = ALGORITHMS.map((algorithm) => ALGORITHM_NAMES[algorithm]);
    const bars = (id: string, portion: number): Series =>
      measuredSeries(
        id,
        id,
        "bars",
        ALGORITHMS.flatMap((algorithm, i) => {
          const sorted = ordered(taken[algorithm]);
          return sorted.length < MIN_SAMPLES || percentile(sorted, portion) === Infinity
            ? []
            : [[i, Math.round(percentile(sorted, portion)!)] as const];
        }),
      );
    return [
      {
        id: "latencies",
        title: "Latency by algorithm",
        x: axis("algorithm", { from: 0, to: names.length - 1, names }),
        y: axis("latency", { unit: "ms", from: 0 }),
        series: [bars("p50", 0.5), bars("p99", 0.99)],
        ...(Object.values(taken).some((all) => all.includes(Infinity)) && {
          note: "A bar is left out if too many requests failed to give it a value.",
        }),
      },
    ];
  },
});

/** Counts the requests that the balancer has sent to the first server, which is the one that can be slow. */
export const sentToFirst = defineMetric<number>({
  id: "first-sent",
  current: true,
  start: () => 0,
  on: { send: { Request: (count, _, { peer }) => count + Number(peer === "s1") } },
  read: (count) => [
    metricValue("first-sent", "requests sent to the first server", count, { kind: "current" }),
  ],
});

// ── Queues ────────────────────────────────────────────────────────────────────────────────────────────────────

/** A value that changes over time. `at` is its last change, and `area` is its integral up to then. */
interface Level {
  readonly value: number;
  readonly at: Micros;
  readonly area: number;
}

function areaOf({ value, at, area }: Level, time: Micros): number {
  return area + value * (time - at);
}

function moved(level: Level, value: number, time: Micros): Level {
  return { value, at: time, area: areaOf(level, time) };
}

interface Queues {
  /** The settings that are being measured. `since` is when they took effect. */
  readonly setting: string;
  readonly since: Micros;
  readonly fault: LastFault | null;
  /** When the balancer's counts were last too old for the formula for two choices. */
  readonly delay: LastFault | null;
  /** An assumption of the formulas that failed for this whole measurement, as a clause. */
  readonly flaw: string | null;
  /** When a server last sent a response. */
  readonly servedAt: Micros | null;
  /** The number of requests at each server. */
  readonly lengths: readonly Level[];
  /** Entry i counts the servers that have at least i + 1 requests. */
  readonly least: readonly Level[];
  /** The number of requests that reached a server and weren't lost in a crash. */
  readonly arrivals: number;
}

const queueSetting = perSettings(
  (world) => `${algorithmIn(world)} ${settingOf(world)} ${world.settings.parameters["workload"]}`,
);

/** A queue of this length counts as long. */
const LONG = 12;
/** Longer delays make the balancer's counts stale, and can make healthy servers fail their health checks. */
const MAX_DELAY = 120 * MILLISECOND;
/** The formula for two choices is the limit for many servers, so it isn't shown for fewer than this. */
const MANY_SERVERS = 20;

const networkFault = (world: World) => anyFault(world, { maxDelay: MAX_DELAY, maxDuplication: 0 });

/** That formula also assumes that the balancer knows the present queue lengths. */
const delayFault = (world: World) => anyFault(world, { maxDelay: 10 * MILLISECOND });

function startQueues(world: World, before?: Queues): Queues {
  const level = (value: number): Level => ({ value, at: world.time, area: 0 });
  const lengths = serversIn(world).map(queueAt);
  const clause = delayFault(world);
  return {
    setting: queueSetting(world),
    since: world.time,
    fault: before?.fault ?? null,
    delay: before ? before.delay : clause === null ? null : { clause, ended: null },
    flaw:
      Math.max(...lengths) < LONG
        ? null
        : "the measurement began with a backlog from earlier settings",
    servedAt: before?.servedAt ?? null,
    lengths: lengths.map(level),
    least: Array.from({ length: Math.max(...lengths) }, (_, i) =>
      level(lengths.filter((length) => length > i).length),
    ),
    arrivals: 0,
  };
}

/** Records that a server now has `length` requests. */
function changed(queues: Queues, index: number, length: number, time: Micros): Queues {
  const level = queues.lengths[index]!;
  const more = length - level.value;
  const least = [...queues.least];
  for (let i = Math.min(level.value, length); i < Math.max(level.value, length); i++) {
    const servers = least[i] ?? { value: 0, at: time, area: 0 };
    least[i] = moved(servers, servers.value + Math.sign(more), time);
  }
  const lengths = queues.lengths.with(index, moved(level, length, time));
  return { ...queues, lengths, least, arrivals: queues.arrivals + Math.max(0, more) };
}

/**
 * Returns the mean time that a request spends at a server, in mean service times, by Little's law. A request that a crash
 * destroys adds its time but doesn't count as a stay, so a crash can't lower the mean. Returns null without requests.
 */
export function timeAtServer(queues: Queues, world: World): number | null {
  const { service } = serversIn(world)[0]!.spec.config as QueueConfig;
  const sum = queues.lengths.reduce((total, level) => total + areaOf(level, world.time), 0);
  return queues.arrivals <= 0 ? null : sum / queues.arrivals / service;
}

/** Names the assumption of the present algorithm's formula that fails, or returns null. */
function modelFault({ fault, delay, flaw, since, lengths }: Queues, world: World): string | null {
  const { parameters } = world.settings;
  if (choicesOf(world) === null) return "the algorithm is neither random choice nor two choices";
  if (parameters["workload"] === "off") return "automatic requests are off";
  if (numberOf(parameters["speed"]) !== 1) return "the servers don’t all have the same speed";
  if (loadIn(parameters) >= 1) return "queues grow without limit at a load of 100% or more";
  const shared = faultSince(fault, since) ?? flaw;
  if (shared !== null || choicesOf(world) === 1) return shared;
  return lengths.length < MANY_SERVERS
    ? `it needs at least ${MANY_SERVERS} servers`
    : faultSince(delay, since);
}

/** Returns how many servers the algorithm samples, or null if it has no formula here. */
function choicesOf(world: World): 1 | 2 | null {
  const algorithm = algorithmIn(world);
  return algorithm === "random" ? 1 : algorithm === "two-choices" ? 2 : null;
}

const timeByFormula = (load: number, choices: 1 | 2): number =>
  choices === 1 ? mm1Time(load) : supermarketTime(load, choices);

function publishedTime(queues: Queues, world: World): readonly MetricValue[] {
  const choices = choicesOf(world);
  if (choices === null) return [];
  const fault = modelFault(queues, world);
  const time = fault === null ? timeByFormula(loadIn(world.settings.parameters), choices) : null;
  const label = `time at a server, in service times (${choices === 1 ? "M/M/1" : "two choices"})`;
  return [computedValue("published", label, time, fault)];
}

/** Returns the time-averaged percentage of servers that have at least 0, 1, 2, … requests. */
export function measuredTail(queues: Queues, world: World): readonly number[] {
  const { least, since, lengths } = queues;
  const whole = (world.time - since) * lengths.length;
  const shares = least.map((level) => (100 * areaOf(level, world.time)) / whole);
  return whole <= 0 ? [] : [100, ...shares];
}

/** The longest queue that the tail plot shows. */
const TAIL = 8;

/** Returns the published mean time at a server, in mean service times, for loads from 0% to 95%. */
const timeByLoad = (choices: 1 | 2): Series["points"] =>
  Array.from(
    { length: 20 },
    (_, i) => [5 * i, i === 0 ? 1 : timeByFormula(i / 20, choices)] as const,
  );

function points(values: readonly number[]): Series["points"] {
  return values.map((value, i) => [i, Math.round(10 * value) / 10] as const);
}

/**
 * Measures the longest queue, the mean time at a server, and the tail of queue lengths, next to the published
 * values.
 */
export const queueLengths = defineMetric<Queues>({
  id: "queues",
  start: (world) => startQueues(world),
  on: {
    send: {
      Response: (state, _, { node, time }, world) =>
        isServer(world.node(node)) ? { ...state, servedAt: time } : state,
    },
    intervention: (state, { data: { what } }) =>
      what.type === "client" ? { ...state, flaw: "manual requests have added to the load" } : state,
  },
  step(state, step, world) {
    const { node } = step;
    const fault = trackFault(state.fault, step, world, networkFault);
    // The default delays are too long for that formula, and it would be wasteful to confirm that after every step.
    const isSame = node !== null && fault === state.fault;
    const delay = isSame ? state.delay : trackFault(state.delay, step, world, delayFault);
    let next = fault === state.fault && delay === state.delay ? state : { ...state, fault, delay };
    if (queueSetting(world) !== state.setting) next = startQueues(world, next);
    // A step in which the user crashes a server has no node, so check every server.
    const concerned = node === null ? serversIn(world) : isServer(node) ? [node] : [];
    for (const server of concerned) {
      const index = serverIndex(world, server.spec.id);
      const length = queueAt(server);
      const before = next.lengths[index]!.value;
      if (length === before) continue;
      next = changed(next, index, length, world.time);
      if (server.status === "crashed") next = { ...next, arrivals: next.arrivals - before };
    }
    return next;
  },
  measuredAt: ({ servedAt }) => servedAt,
  read(state, world) {
    const longest = Math.max(...state.lengths.map(({ value }) => value));
    return [
      metricValue("first-queue", "requests at the first server", state.lengths[0]!.value, {
        kind: "current",
      }),
      metricValue("longest", "most at one server", longest, {
        kind: "current",
        tone: longest >= LONG ? "bad" : "plain",
      }),
      metricValue(
        "time",
        "time at a server, in service times (measured)",
        timeAtServer(state, world),
        { kind: "latency" },
      ),
      ...publishedTime(state, world),
    ];
  },
  plots(state, world) {
    const load = loadIn(world.settings.parameters);
    const fault = modelFault(state, world);
    const choices = fault === null ? choicesOf(world) : null;
    const expected = (count: 1 | 2): Series => {
      const tail = Array.from({ length: TAIL + 1 }, (_, i) => 100 * tailOf(load, count, i));
      const label =
        count === 1
          ? "one choice (M/M/1): load to the power of i"
          : "two choices, many servers: load to the power of 2^i − 1";
      return publishedSeries(`published-${count}`, label, "line", points(tail));
    };
    const formula = choices === 1 ? "1 / (1 − load)" : "two choices, many servers";
    const note = fault === null ? {} : { note: formulaNote(fault) };
    const passed = world.time - state.since;
    const time = timeAtServer(state, world);
    const now = state.lengths.map(({ value }) => value);
    const means = state.lengths.map((level) => areaOf(level, world.time) / passed);
    const names = serversIn(world).map(({ spec }) => spec.id);
    return [
      {
        id: "tail",
        ...note,
        title: "Distribution of queue lengths",
        x: axis("at least this many requests", { from: 0, to: TAIL }),
        y: axis("fraction of servers", { unit: "%", from: 0, to: 100 }),
        series: [
          measuredSeries(
            "measured",
            `this run, ${ALGORITHM_NAMES[algorithmIn(world)]}`,
            "points",
            points(measuredTail(state, world).slice(0, TAIL + 1)),
          ),
          ...(choices === null ? [] : [expected(choices)]),
        ],
      },
      {
        id: "time-by-load",
        ...note,
        title: "Time at a server, by load",
        x: axis("load", { unit: "%", from: 0, to: Math.max(100, 100 * load) }),
        y: axis("service times", { from: 0, to: 20 }),
        series: [
          ...(choices === null
            ? []
            : [publishedSeries("published", formula, "line", timeByLoad(choices))]),
          measuredSeries(
            "measured",
            "this run",
            "points",
            time === null ? [] : [[100 * load, time]],
          ),
        ],
      },
      {
        id: "servers",
        title: "Requests at each server",
        x: axis("server", { from: 0, to: names.length - 1, names }),
        y: axis("requests", { from: 0 }),
        series: [
          measuredSeries("now", "now", "bars", points(now)),
          measuredSeries("mean", "mean", "points", passed <= 0 ? [] : points(means)),
        ],
      },
    ];
  },
});

/** Caches each server's index, which never changes during a run. */
const indexCache = new WeakMap<World["nodes"][number]["spec"], number>();

function serverIndex(world: World, id: NodeId): number {
  const { spec } = world.node(id);
  let index = indexCache.get(spec);
  if (index === undefined) {
    index = serversIn(world).findIndex((server) => server.spec.id === id);
    indexCache.set(spec, index);
  }
  return index;
}
