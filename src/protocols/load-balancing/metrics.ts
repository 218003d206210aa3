/**
 * What comes of the choices: latencies by algorithm, lengths of queues, and both beside what is published. Measuring begins anew when
 * the load, a speed or a weight is changed; what is published holds while all servers are equal, at full speed, and up.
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
  type Micros,
  type NodeId,
  type QueueConfig,
  type Series,
  type World,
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

/** Percentiles are over so many of the last answers. */
const SAMPLE = 300;
/** A percentile of fewer says little. */
const MIN_SAMPLES = 20;

interface Latencies {
  /** What measurements of before cannot be laid beside. */
  readonly setting: string;
  /** Under which algorithm requests began, from when on; the last ones. */
  readonly turns: readonly { readonly from: Micros; readonly algorithm: Algorithm }[];
  /** How long answers took, by the algorithm under which their requests began; in ms, the latest last. */
  readonly taken: Partial<Readonly<Record<Algorithm, readonly number[]>>>;
  /** Requests that died at a server that was down. */
  readonly dead: number;
}

function settingOf({ settings: { parameters } }: World): string {
  return [parameters["load"], parameters["speed"], parameters["weight"]].join(" ");
}

function ordered(taken: readonly number[] | undefined): readonly number[] {
  return (taken ?? []).toSorted((a, b) => a - b);
}

/** p50 and p99 of the last answers, and how many requests have died at a server that was down. */
export const latencyPercentiles = defineMetric<Latencies>({
  id: "latency",
  start: (world) => ({
    setting: settingOf(world),
    turns: [{ from: 0, algorithm: algorithmIn(world) }],
    taken: {},
    dead: 0,
  }),
  on: {
    return(state, { time, data: { outcome, began } }) {
      if (outcome !== "ok") return state;
      const { turns, taken } = state;
      const { algorithm } = turns.findLast(({ from }) => from <= began) ?? turns[0]!;
      const latencies = [...(taken[algorithm] ?? []), (time - began) / MILLISECOND].slice(-SAMPLE);
      return { ...state, taken: { ...taken, [algorithm]: latencies } };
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
  read({ taken, turns, dead }) {
    const sorted = ordered(taken[turns.at(-1)!.algorithm]);
    const half = percentile(sorted, 0.5);
    const tail = sorted.length < MIN_SAMPLES ? null : percentile(sorted, 0.99);
    const bad = half !== null && tail !== null && tail > 10 * half;
    return [
      metricValue("p50", "median (p50)", half, { unit: "ms" }),
      metricValue("p99", "p99", tail, { unit: "ms", tone: bad ? "bad" : "plain" }),
      errorCount("dead", "lost at dead servers", dead),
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
          return sorted.length < MIN_SAMPLES
            ? []
            : [[i, Math.round(percentile(sorted, portion)!)] as const];
        }),
      );
    return [
      {
        id: "latencies",
        title: "How long answers took, by algorithm",
        x: axis("algorithm", { from: 0, to: names.length - 1, names }),
        y: axis("latency", { unit: "ms", from: 0 }),
        series: [bars("p50", 0.5), bars("p99", 0.99)],
      },
    ];
  },
});

// ── Queues ────────────────────────────────────────────────────────────────────────────────────────────────────

/** A number over time: what it is, since when, and the sum of it over time up to then. */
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
  /** Under what it is measured, and since when. */
  readonly setting: string;
  readonly since: Micros;
  /** Whether no server has been away since then. */
  readonly whole: boolean;
  /** Requests at each server. */
  readonly lengths: readonly Level[];
  /** How many servers have at least i + 1 requests. */
  readonly least: readonly Level[];
  /** Requests that came to a server. */
  readonly came: number;
}

function queueSetting(world: World): string {
  return `${algorithmIn(world)} ${settingOf(world)}`;
}

function isWhole(world: World): boolean {
  return serversIn(world).every(({ status, slow }) => status === "up" && slow === 0);
}

function startQueues(world: World): Queues {
  const level = (value: number): Level => ({ value, at: world.time, area: 0 });
  const lengths = serversIn(world).map(queueAt);
  return {
    setting: queueSetting(world),
    since: world.time,
    whole: isWhole(world),
    lengths: lengths.map(level),
    least: Array.from({ length: Math.max(...lengths) }, (_, i) =>
      level(lengths.filter((length) => length > i).length),
    ),
    came: 0,
  };
}

/** A server has so many requests from now on. */
function changed(queues: Queues, index: number, length: number, time: Micros): Queues {
  const level = queues.lengths[index]!;
  const more = length - level.value;
  const least = [...queues.least];
  for (let i = Math.min(level.value, length); i < Math.max(level.value, length); i++) {
    const servers = least[i] ?? { value: 0, at: time, area: 0 };
    least[i] = moved(servers, servers.value + Math.sign(more), time);
  }
  const lengths = queues.lengths.with(index, moved(level, length, time));
  return { ...queues, lengths, least, came: queues.came + Math.max(0, more) };
}

/** Mean time that a request spends at a server, in mean times of service, by Little's law; null of nothing. */
export function timeAtServer(queues: Queues, world: World): number | null {
  const { service } = serversIn(world)[0]!.spec.config as QueueConfig;
  const sum = queues.lengths.reduce((total, level) => total + areaOf(level, world.time), 0);
  return queues.came === 0 ? null : sum / queues.came / service;
}

/** How many draws the algorithm chooses among, where the literature has a formula for it; null where it has none here. */
function choicesOf({ settings: { parameters } }: World): number | null {
  if (parameters["speed"] !== "100%") return null;
  if (parameters["algorithm"] === "random") return 1;
  return parameters["algorithm"] === "two-choices" ? 2 : null;
}

function publishedTime(queues: Queues, world: World): number | null {
  const choices = choicesOf(world);
  const load = loadIn(world.settings.parameters);
  if (choices === null || !queues.whole || load >= 1) return null;
  return choices === 1 ? mm1Time(load) : supermarketTime(load, choices);
}

/** The share of servers with at least 0, 1, 2, … requests, in percent, over all of the time. */
export function measuredTail(queues: Queues, world: World): readonly number[] {
  const { least, since, lengths } = queues;
  const whole = (world.time - since) * lengths.length;
  const shares = least.map((level) => (100 * areaOf(level, world.time)) / whole);
  return whole <= 0 ? [] : [100, ...shares];
}

/** Lengths to show, where nobody needs more. */
const TAIL = 8;

/** What the M/M/1 queue says, in mean times of service. */
const TIME_BY_LOAD = Array.from({ length: 20 }, (_, i) => [5 * i, mm1Time(i / 20)] as const);

function points(values: readonly number[]): Series["points"] {
  return values.map((value, i) => [i, Math.round(10 * value) / 10] as const);
}

/** Maximum load, the mean time at a server, and the tail of queue lengths, beside what is published. */
export const queueLengths = defineMetric<Queues>({
  id: "queues",
  start: startQueues,
  step(state, { node, events }, world) {
    let next = state;
    if (queueSetting(world) !== state.setting) next = startQueues(world);
    if (next.whole && events.some(({ type }) => type === "intervention") && !isWhole(world))
      next = { ...next, whole: false };
    // A server that has crashed is no node of a step: what it had is gone with a hand's action.
    const concerned = node === null ? serversIn(world) : isServer(node) ? [node] : [];
    for (const server of concerned) {
      const index = serverIndex(world, server.spec.id);
      const length = queueAt(server);
      if (length !== next.lengths[index]!.value) next = changed(next, index, length, world.time);
    }
    return next;
  },
  read(state, world) {
    const longest = Math.max(...state.lengths.map(({ value }) => value));
    const expected = publishedTime(state, world);
    const model = choicesOf(world) === 1 ? "M/M/1" : "two choices";
    return [
      metricValue("longest", "longest queue", longest, { tone: longest >= 12 ? "bad" : "plain" }),
      metricValue("time", "× service, measured", timeAtServer(state, world)),
      ...(expected === null
        ? []
        : [metricValue("published", `× service, published (${model})`, expected)]),
    ];
  },
  plots(state, world) {
    const load = loadIn(world.settings.parameters);
    const expected = (choices: number, label: string): Series => {
      const tail = Array.from({ length: TAIL + 1 }, (_, i) => 100 * tailOf(load, choices, i));
      return publishedSeries(`published-${choices}`, label, "line", points(tail));
    };
    const whole = load < 1 && state.whole && world.settings.parameters["speed"] === "100%";
    const passed = world.time - state.since;
    const time = timeAtServer(state, world);
    const now = state.lengths.map(({ value }) => value);
    const means = state.lengths.map((level) => areaOf(level, world.time) / passed);
    const names = serversIn(world).map(({ spec }) => spec.id);
    return [
      {
        id: "tail",
        title: "How many servers have so many requests or more",
        x: axis("requests at a server, at least", { from: 0, to: TAIL }),
        y: axis("share of servers, over time", { unit: "%", from: 0, to: 100 }),
        series: [
          measuredSeries(
            "measured",
            `this run, ${ALGORITHM_NAMES[algorithmIn(world)]}`,
            "points",
            points(measuredTail(state, world).slice(0, TAIL + 1)),
          ),
          ...(whole
            ? [
                expected(1, "one choice (M/M/1): load to the power of i"),
                expected(2, "two choices, very many servers: load to the power of 2^i − 1"),
              ]
            : []),
        ],
      },
      {
        id: "time-by-load",
        title: "Time at a server, by load",
        x: axis("load", { unit: "%", from: 0, to: 100 }),
        y: axis("× service", { from: 0, to: 20 }),
        series: [
          publishedSeries("published", "1 / (1 − load)", "line", TIME_BY_LOAD),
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

/** Servers keep their places as long as a run lasts. */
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
