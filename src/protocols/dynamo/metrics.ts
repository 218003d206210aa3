/**
 * How stale reads are, beside what PBS says of such quorums (Bailis et al. 2012): by versions against the closed form of §3.1, by time against the
 * WARS model of §4. Both are measured at the coordinators: a write counts from its W-th acknowledgement on, a read begins when its coordinator
 * asks. What a fault may have touched does not count, and whatever changes the odds begins the count anew.
 */
import {
  axis,
  defineChecks,
  formatLatency,
  kStaleness,
  measuredSeries,
  metricValue,
  MILLISECOND,
  publishedSeries,
  sampleLatency,
  anyFault,
  computedValue,
  formulaNote,
  groupFault,
  type Micros,
  type Network,
  type Plot,
  type Settings,
  type Tag,
  type World,
  type Series,
} from "#sdk";
import type { Done, logEvents } from "./text.ts";
import { isNewer, quorumsOf, STRICT_QUORUM, type DynamoConfig } from "./state.ts";
import { predictConsistency } from "./wars.ts";
import { replicasOf, ringOf } from "./selectors.ts";

/** Delays are told apart by so much, up to so much. */
const WIDTH: Micros = 40 * MILLISECOND;
const BINS = 15;
/** So many of the newest writes are told apart. */
const VERSIONS = 6;
/** A share of fewer reads than this says nothing. */
const LEAST = 4;
const TRIALS = 4_000;
const STEP: Micros = 20 * MILLISECOND;
const REMEMBERED = 24;

/** A write that W have acknowledged. */
interface Commit {
  readonly tag: Tag;
  readonly at: Micros;
}

interface Share {
  readonly hits: number;
  readonly of: number;
}

export interface Staleness {
  /** What the odds depend on; kept to see that they have changed. */
  readonly settings: Settings;
  readonly network: Network;
  readonly odds: string;
  /** By key, in the order of acknowledgement. */
  readonly commits: Readonly<Record<string, readonly Commit[]>>;
  /** By the time since the last acknowledged write: how many reads returned it. */
  readonly delays: readonly Share[];
  /** By k − 1: how many reads missed the k newest. */
  readonly versions: readonly Share[];
  /** When the last read was counted. */
  readonly measuredAt: Micros | null;
}

/** Names the assumption of PBS that fails: nothing is broken, and no coordinator times out or asks further nodes. */
function modelFault(world: World): string | null {
  const { settings } = world;
  const { timeout, failover } = replicasOf(world)[0]!.spec.config as DynamoConfig;
  const asksOnce = quorumsOf(settings).asks === "all" && settings.rules[STRICT_QUORUM] !== false;
  const maxDelay = (asksOnce ? timeout : failover) / 2;
  return anyFault(world) ?? groupFault(world, ringOf(world), { maxDelay });
}

function replicaLatencies({ network, nodes }: World): readonly string[] {
  return [...network.directions()]
    .filter(([from, to]) => [from, to].every((i) => nodes[i]!.spec.kind === "replica"))
    .map(([from, to]) => formatLatency(network.link(from, to)!.conditions.latency));
}

/** Returns a plot's series, with a note in place of the published one if an assumption fails. */
function beside(measured: Series, published: () => Series, fault: string | null) {
  return fault === null
    ? { series: [measured, published()] }
    : { series: [measured], note: formulaNote(fault) };
}

/** N, R, W and the latencies between replicas, as text. */
function predictionKey(world: World): string {
  const { settings } = world;
  const { n, r, w, asks } = quorumsOf(settings);
  const latencies = replicaLatencies(world);
  const rules = Object.values(settings.rules).join();
  return [n, r, w, asks, settings.rules[STRICT_QUORUM], rules, ...latencies].join(" ");
}

function nothing(world: World): Staleness {
  const share = (): Share => ({ hits: 0, of: 0 });
  return {
    settings: world.settings,
    network: world.network,
    odds: predictionKey(world),
    measuredAt: null,
    commits: {},
    delays: Array.from({ length: BINS }, share),
    versions: Array.from({ length: VERSIONS }, share),
  };
}

function count(shares: readonly Share[], at: number, hit: boolean): readonly Share[] {
  return shares.map((share, i) =>
    i === at ? { hits: share.hits + (hit ? 1 : 0), of: share.of + 1 } : share,
  );
}

function logCommit(state: Staleness, { key, tag }: Done, at: Micros): Staleness {
  const commits = [...(state.commits[key] ?? []), { tag: tag!, at }].slice(-REMEMBERED);
  return { ...state, commits: { ...state.commits, [key]: commits } };
}

function logRead(state: Staleness, { key, tag, took }: Done, at: Micros): Staleness {
  const began = at - took;
  const before = (state.commits[key] ?? []).filter((commit) => commit.at <= began);
  const last = before.at(-1);
  if (!last) return state;
  const missed = before.filter((commit) => isNewer(commit.tag, tag)).length;
  let { versions, delays } = state;
  for (let k = 1; k <= Math.min(VERSIONS, before.length); k++)
    versions = count(versions, k - 1, missed >= k);
  // A read that meets a write that is not acknowledged yet says nothing of how far the last one has come.
  const early = !before.some((commit) => commit.tag === tag) && isNewer(tag, last.tag);
  const bin = Math.floor((began - last.at) / WIDTH);
  if (!early && bin < BINS) delays = count(delays, bin, !isNewer(last.tag, tag));
  return { ...state, versions, delays, measuredAt: at };
}

function percent({ hits, of }: Share): number {
  return (100 * hits) / of;
}

/** The prediction that was asked for last: it takes a moment, and is asked for again and again. */
let predicted: { readonly odds: string; readonly points: readonly (readonly [number, number])[] } =
  {
    odds: "",
    points: [],
  };

function prediction({ odds }: Staleness, world: World): readonly (readonly [number, number])[] {
  if (predicted.odds === odds) return predicted.points;
  const { n, r, w, asks } = quorumsOf(world.settings);
  const indices = new Map(replicasOf(world).map(({ spec, index }) => [spec.id, index]));
  // The first N of the ring stand for the home of every key, because all links are alike.
  const home = ringOf(world)
    .slice(0, n)
    .map((id) => indices.get(id)!);
  const delays = Array.from({ length: (BINS * WIDTH) / STEP + 1 }, (_, i) => i * STEP);
  const shares = predictConsistency(
    {
      n,
      r,
      w,
      asks,
      latency: (from, to, random) =>
        sampleLatency(world.network.link(home[from]!, home[to]!)!.conditions.latency, random),
    },
    delays,
    TRIALS,
  );
  const points = delays.map((delay, i) => [delay / MILLISECOND, 100 * shares[i]!] as const);
  predicted = { odds, points };
  return points;
}

function visibility(state: Staleness, world: World): Plot {
  const shares = state.delays.flatMap((share, i) =>
    share.of < LEAST ? [] : [[((i + 0.5) * WIDTH) / MILLISECOND, percent(share)] as const],
  );
  const linksDiffer = new Set(replicaLatencies(world)).size > 1;
  return {
    id: "visibility",
    title: "How soon a write is seen",
    x: axis("since the last write was acknowledged", {
      unit: "ms",
      from: 0,
      to: (BINS * WIDTH) / MILLISECOND,
    }),
    y: axis("reads that return it, or a newer one", { unit: "%", from: 0, to: 100 }),
    ...beside(
      measuredSeries("measured", "this run", "points", shares),
      () => publishedSeries("wars", "WARS, for these latencies", "line", prediction(state, world)),
      modelFault(world) ??
        (linksDiffer ? "the links between replicas have different latencies" : null),
    ),
  };
}

function versions(state: Staleness, world: World): Plot {
  const quorums = quorumsOf(world.settings);
  const shares = state.versions.flatMap((share, i) =>
    share.of < LEAST ? [] : [[i + 1, percent(share)] as const],
  );
  const bound = Array.from(
    { length: VERSIONS },
    (_, i) => [i + 1, 100 * kStaleness(quorums, i + 1)] as const,
  );
  return {
    id: "versions",
    title: "How many writes a read is behind",
    x: axis("k", { from: 1, to: VERSIONS }),
    y: axis("reads that missed the k newest", { unit: "%", from: 0, to: 100 }),
    ...beside(
      measuredSeries("measured", "this run", "bars", shares),
      () => publishedSeries("closed-form", "drawn at random, at most", "points", bound),
      modelFault(world),
    ),
  };
}

export const staleness = defineChecks<typeof logEvents>().defineMetric<Staleness>({
  id: "pbs",
  start: nothing,
  measuredAt: (state) => state.measuredAt,
  on: {
    // What a fault may have touched does not count.
    intervention: (state, { data }) =>
      data.what.type === "client" ? state : { ...state, commits: {} },
    log: {
      "write-done": (state, write, { time }) => logCommit(state, write, time),
      "read-done": (state, read, { time }, world) =>
        anyFault(world) === null ? logRead(state, read, time) : state,
    },
  },
  step(state, _, world) {
    const { settings, network } = world;
    if (settings === state.settings && network === state.network) return state;
    return predictionKey(world) === state.odds ? { ...state, settings, network } : nothing(world);
  },
  read(state, world) {
    const [last] = state.versions;
    const fault = anyFault(world);
    const missed = fault !== null || last!.of < LEAST ? null : Math.round(percent(last!));
    const bound = Math.round(100 * kStaleness(quorumsOf(world.settings), 1));
    return [
      metricValue("missed", "of reads missed the last write", missed, {
        unit: "%",
        tone: (percent) => (percent === 0 ? "good" : "bad"),
        ...(fault !== null && { note: `Reads aren’t counted while ${fault}.` }),
      }),
      computedValue(
        "by-chance",
        "at most, drawn at random",
        missed === null ? null : bound,
        modelFault(world),
        {
          unit: "%",
        },
      ),
    ];
  },
  plots: (state, world) => [visibility(state, world), versions(state, world)],
});
