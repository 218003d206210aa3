/** Measures how the reads are spread over the shards, marks stale reads, and draws the map. */
import {
  axis,
  defineChecks,
  durationValue,
  faultAtStart,
  figureMetric,
  formatSpan,
  formulaNote,
  measuredSeries,
  metricValue,
  MILLISECOND,
  numberOf,
  percentValue,
  plural,
  publishedSeries,
  SECOND,
  slidingWindow,
  totalsAt,
  withFirstFault,
  withSample,
  type Annotation,
  type Micros,
  type NodeId,
  type SlidingWindow,
  type Table,
  type World,
} from "#sdk";
import { sum } from "./balancer.ts";
import { staleRead, type logEvents } from "./text.ts";
import type { ShardingMessage } from "./messages.ts";
import { formatRange } from "./ranges.ts";
import { directoryIn, mapIn, shards } from "./selectors.ts";
import { colorOf } from "./view.ts";

const { defineMetric } = defineChecks<typeof logEvents, ShardingMessage>();

const WINDOW = 5 * SECOND;
/** With more shards than this, the keys of a batch aren’t kept, because nothing draws them. */
const MAX_SAMPLED_SHARDS = 12;
const NO_SAMPLES = slidingWindow(WINDOW);

/** The web server’s reads that ended in one simulated second. Failed reads were shed or timed out. */
interface Tally {
  readonly second: number;
  readonly answered: number;
  readonly failed: number;
}

export interface Loads {
  /**
   * The reads that each shard was asked for, whether it answered or not. Refused reads count for the shard that gets
   * them next. After a move or a change of traffic, counting starts again with the next batch.
   */
  readonly reads: Readonly<Record<NodeId, number>>;
  /** How many times each key was requested in the same batches, without retries. */
  readonly perKey: Readonly<Record<number, number>>;
  /** The first and the latest batch that `reads` covers. */
  readonly first: number;
  readonly batch: number;
  /** The keys of the latest batch, without retries, and when it was sent. */
  readonly latest: { readonly keys: readonly number[]; readonly at: Micros };
  readonly traffic: string;
  readonly moved: boolean;
  readonly tallies: readonly Tally[];
  /** When a read was last answered. */
  readonly answeredAt: Micros | null;
  /** How long the web server’s recent requests to each shard took to succeed or fail, in simulated µs. */
  readonly waits: Readonly<Record<NodeId, SlidingWindow>>;
  /** The first fault since counting began. */
  readonly fault: string | null;
}

const total = ({ reads }: Loads) => sum(Object.values(reads));
const most = ({ reads }: Loads) => Math.max(0, ...Object.values(reads));

function withReads(loads: Loads, shard: NodeId, batch: number, count: number): Loads {
  if (batch < loads.first || count === 0) return loads;
  return { ...loads, reads: { ...loads.reads, [shard]: (loads.reads[shard] ?? 0) + count } };
}

/** Returns the counts with one more read of each of these keys. */
export function withKeys(counts: Loads["perKey"], keys: readonly number[]): Loads["perKey"] {
  const perKey = { ...counts };
  for (const key of keys) perKey[key] = (perKey[key] ?? 0) + 1;
  return perKey;
}

function withTally(tallies: readonly Tally[], time: Micros, answered: number, failed: number) {
  const second = Math.floor(time / SECOND);
  const same = tallies.find((tally) => tally.second === second) ?? { answered: 0, failed: 0 };
  return [
    ...tallies.filter((tally) => tally !== same && tally.second >= second - WINDOW / SECOND),
    { second, answered: same.answered + answered, failed: same.failed + failed },
  ];
}

/**
 * Returns the share of the recent reads that were answered, or null if none has ended. Answers and timeouts come in
 * bursts once a second, so this counts whole seconds if there are any. Part of a second would favor one of the two.
 */
function answeredShare({ tallies }: Loads, { time }: World): number | null {
  const now = Math.floor(time / SECOND);
  const recent = tallies.filter(({ second }) => second >= now - WINDOW / SECOND);
  const whole = recent.filter(({ second }) => second < now);
  const counted = whole.length > 0 ? whole : recent;
  const answered = sum(counted.map((tally) => tally.answered));
  const all = answered + sum(counted.map((tally) => tally.failed));
  return all === 0 ? null : answered / all;
}

/** Returns how many reads the cluster answers for each read that the busiest shard is asked for. */
export function capacityOf(loads: Loads, world: World): number | null {
  const share = answeredShare(loads, world);
  return share === null || most(loads) === 0 ? null : (share * total(loads)) / most(loads);
}

/** Returns each shard’s recent mean response time, in simulated µs, with the slowest shard first. */
function responseTimes({ waits }: Loads, { time }: World) {
  return Object.entries(waits)
    .flatMap(([shard, window]) => {
      const { mean } = totalsAt(window, time);
      return mean === null ? [] : [{ shard, mean: Math.round(mean) }];
    })
    .toSorted((a, b) => b.mean - a.mean);
}

/** Names the assumption of h + (1 − h) / n that fails, or returns null. */
function formulaFault(loads: Loads, world: World): string | null {
  if (directoryIn(world).version) return "a range has moved";
  return loads.fault ?? ((answeredShare(loads, world) ?? 1) < 1 ? "some reads failed" : null);
}

const percent = (share: number | null) =>
  share === null ? null : { text: `${(100 * share).toFixed(1)}%` };
const times = (factor: number | null) =>
  factor === null ? null : { text: `${factor.toFixed(1)}×` };

export const capacity = defineMetric<Loads>({
  id: "capacity",
  start: () => ({
    reads: {},
    perKey: {},
    first: 0,
    batch: 0,
    latest: { keys: [], at: 0 },
    traffic: "",
    moved: false,
    tallies: [],
    answeredAt: null,
    waits: {},
    fault: null,
  }),
  on: {
    log: {
      moved: (loads) => ({ ...loads, moved: true }),
      "reads-ended": (loads, { shard, batch, answered, failed, refused, waited }, { time }) => ({
        ...withReads(loads, shard, batch, -refused),
        tallies: withTally(loads.tallies, time, answered, failed),
        answeredAt: answered > 0 ? time : loads.answeredAt,
        waits: {
          ...loads.waits,
          [shard]: withSample(loads.waits[shard] ?? NO_SAMPLES, time, waited),
        },
      }),
    },
    send: {
      Read(before, { batch, keys }, { peer, time }, world) {
        let loads = before;
        if (batch > loads.batch) {
          const { parameters } = world.settings;
          const traffic = `${parameters["traffic"]} ${parameters["hot-share"]}`;
          const restarts = loads.moved || traffic !== loads.traffic;
          const fresh = restarts && {
            reads: {},
            perKey: {},
            first: batch,
            fault: faultAtStart(world),
          };
          loads = {
            ...loads,
            ...fresh,
            batch,
            traffic,
            moved: false,
            latest: { keys: [], at: time },
          };
        }
        if (time === loads.latest.at && shards.all(world).length <= MAX_SAMPLED_SHARDS)
          loads = {
            ...loads,
            perKey: withKeys(loads.perKey, keys),
            latest: { keys: [...loads.latest.keys, ...keys], at: time },
          };
        return withReads(loads, peer, batch, keys.length);
      },
    },
  },
  step: withFirstFault,
  measuredAt: ({ tallies }) => (tallies.length === 0 ? null : tallies.at(-1)!.second * SECOND),
  read(loads, world) {
    const [factor, share] = [capacityOf(loads, world), answeredShare(loads, world)];
    const slowest = responseTimes(loads, world)[0]?.mean ?? null;
    return [
      percentValue("busiest", "busiest shard", most(loads), total(loads), {
        measuredAt: loads.answeredAt,
        // A shard with more than twice its fair share is a hot spot.
        tone: most(loads) * shards.all(world).length > 2 * total(loads) ? "bad" : "plain",
      }),
      percentValue("fair", "even split", 1, shards.all(world).length, { kind: "computed" }),
      metricValue("capacity", "capacity, in shards", factor && Number(factor.toFixed(1)), {
        kind: "capacity",
      }),
      percentValue("answered", "reads answered", share ?? 0, share === null ? 0 : 1, {
        kind: "availability",
      }),
      percentValue("unanswered", "reads unanswered", 1 - (share ?? 1), share === null ? 0 : 1, {
        kind: "current",
      }),
      durationValue("slowest", "slowest shard", slowest, { kind: "latency" }),
    ];
  },
  figure(loads, world) {
    if (total(loads) === 0) return null;
    const n = shards.all(world).length;
    const hotShare = numberOf(world.settings.parameters["hot-share"]);
    const hasFormula = loads.traffic === `hot-key ${world.settings.parameters["hot-share"]}`;
    const fault = hasFormula ? formulaFault(loads, world) : null;
    const computed = hasFormula && fault === null ? [hotShare + (1 - hotShare) / n] : [];
    const waits = responseTimes(loads, world);
    const extremes = [...new Set([waits[0], waits.at(-1)])].flatMap((wait) =>
      wait
        ? [`${formatSpan(Math.round(wait.mean / MILLISECOND) * MILLISECOND)} at ${wait.shard}`]
        : [],
    );
    return {
      type: "table",
      title: `${plural(n, "{n} shard", "{n} shards")}, ${total(loads)} reads`,
      columns: ["measured", ...computed.map(() => "computed")],
      rows: [
        { label: "busiest shard", cells: [most(loads) / total(loads), ...computed].map(percent) },
        {
          label: "capacity",
          cells: [capacityOf(loads, world), ...computed.map((share) => 1 / share)].map(times),
        },
        {
          label: "answered",
          cells: [answeredShare(loads, world), ...computed.map(() => null)].map(percent),
        },
      ],
      ...(extremes.length > 0 && { below: `Response time: ${extremes.join(", ")}` }),
      ...(fault !== null && { note: formulaNote(fault) }),
    };
  },
  plots(loads, world) {
    const names = shards.names(world);
    const all = total(loads) || 1;
    const bars = names.map((id, i) => [i, (100 * (loads.reads[id] ?? 0)) / all] as const);
    const fair = [-0.4, names.length - 0.6].map((x) => [x, 100 / names.length] as const);
    // The scale is fixed so that runs can be compared.
    const to = names.length > 4 && most(loads) <= all / 4 ? 25 : 100;
    const [x, y] = [
      axis("shard", { names }),
      axis("fraction of reads", { unit: "%", from: 0, to }),
    ];
    const series = [
      measuredSeries("reads", "reads", "bars", bars),
      publishedSeries("fair", "even split", "line", fair),
    ];
    return [{ id: "load", title: "Reads at each shard", x, y, series }];
  },
});

const table = (id: string, draw: (world: World) => Omit<Table, "type">) =>
  figureMetric(id, (world) => ({ type: "table", ...draw(world) }));

const shardCell = (shard: NodeId) => ({ text: shard, epoch: colorOf(shard) });

const map = table("map", (world) => ({
  title: "The directory’s map",
  rows: mapIn(world).map((range) => ({
    label: formatRange(range),
    cells: [shardCell(range.owner)],
  })),
}));

interface StaleReads {
  /** The value of the latest write to each key, at any shard. */
  readonly latest: Readonly<Record<string, unknown>>;
  /** The latest operation for which each client was sent an overwritten value. */
  readonly stale: Readonly<Record<NodeId, number>>;
  readonly annotation: Annotation | null;
}

/** Marks each read that misses an earlier write, at the client that gets it. */
const staleReads = defineMetric<StaleReads>({
  id: "stale-reads",
  start: () => ({ latest: {}, stale: {}, annotation: null }),
  on: {
    log: {
      stored: (state, { key, value }) => ({ ...state, latest: { ...state.latest, [key!]: value } }),
    },
    send: {
      ClientReply: (state, { op, reads, value }, { peer }) =>
        reads === undefined || (state.latest[reads] ?? null) === value
          ? state
          : { ...state, stale: { ...state.stale, [peer]: op } },
    },
    return: (state, { node, id, data }) =>
      data.outcome === "ok" && state.stale[node] === data.op
        ? { ...state, annotation: { node, word: "stale", cause: id, ...staleRead(node) } }
        : state,
  },
  read: () => [],
  annotate: ({ annotation }, before) => (annotation === before.annotation ? null : annotation),
});

export const metrics = [capacity, map, staleReads];
