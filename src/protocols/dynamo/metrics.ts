/**
 * Measures stale reads and compares them with the predictions of PBS (Bailis et al. 2012): by versions with the closed
 * form of §3.1, and by time with the WARS model of §4.
 *
 * Both are measured at the coordinators. A write commits at its W-th acknowledgment, and a read begins when its
 * coordinator sends the requests. Operations that a fault might have affected are excluded, and the counts reset
 * whenever the prediction changes.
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

/** The width of each bin in the histogram of delays. */
const BIN_WIDTH: Micros = 40 * MILLISECOND;
const BINS = 15;
/** The largest k for which missed versions are counted. */
const VERSIONS = 6;
/** The fewest reads for which a ratio is shown. */
const MIN_READS = 4;
const TRIALS = 4_000;
const STEP: Micros = 20 * MILLISECOND;
const MAX_COMMITS = 24;

/** A write that W replicas have acknowledged. */
interface Commit {
  readonly tag: Tag;
  readonly at: Micros;
}

interface Ratio {
  readonly hits: number;
  readonly of: number;
}

export interface Staleness {
  /** The inputs of the prediction, which are kept to detect changes. */
  readonly settings: Settings;
  readonly network: Network;
  readonly conditions: string;
  /** Each key's commits, in order. */
  readonly commits: Readonly<Record<string, readonly Commit[]>>;
  /** The reads that returned the latest commit, binned by the time since that commit. */
  readonly delays: readonly Ratio[];
  /** At index k − 1, the reads that missed the k newest writes. */
  readonly versions: readonly Ratio[];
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

/** Returns a string that changes whenever the quorums, the rules, or the latencies between replicas do. */
function predictionKey(world: World): string {
  const { settings } = world;
  const { n, r, w, asks } = quorumsOf(settings);
  const latencies = replicaLatencies(world);
  const rules = Object.values(settings.rules).join();
  return [n, r, w, asks, settings.rules[STRICT_QUORUM], rules, ...latencies].join(" ");
}

function emptyCounts(world: World): Staleness {
  const ratio = (): Ratio => ({ hits: 0, of: 0 });
  return {
    settings: world.settings,
    network: world.network,
    conditions: predictionKey(world),
    measuredAt: null,
    commits: {},
    delays: Array.from({ length: BINS }, ratio),
    versions: Array.from({ length: VERSIONS }, ratio),
  };
}

function count(ratios: readonly Ratio[], at: number, hit: boolean): readonly Ratio[] {
  return ratios.map((ratio, i) =>
    i === at ? { hits: ratio.hits + (hit ? 1 : 0), of: ratio.of + 1 } : ratio,
  );
}

function recordCommit(state: Staleness, { key, tag }: Done, at: Micros): Staleness {
  const commits = [...(state.commits[key] ?? []), { tag: tag!, at }].slice(-MAX_COMMITS);
  return { ...state, commits: { ...state.commits, [key]: commits } };
}

function recordRead(state: Staleness, { key, tag, took }: Done, at: Micros): Staleness {
  const began = at - took;
  const before = (state.commits[key] ?? []).filter((commit) => commit.at <= began);
  const last = before.at(-1);
  if (!last) return state;
  const missed = before.filter((commit) => isNewer(commit.tag, tag)).length;
  let { versions, delays } = state;
  for (let k = 1; k <= Math.min(VERSIONS, before.length); k++)
    versions = count(versions, k - 1, missed >= k);
  // A read that returns an unacknowledged write doesn't show how far the last commit has spread.
  const early = !before.some((commit) => commit.tag === tag) && isNewer(tag, last.tag);
  const bin = Math.floor((began - last.at) / BIN_WIDTH);
  if (!early && bin < BINS) delays = count(delays, bin, !isNewer(last.tag, tag));
  return { ...state, versions, delays, measuredAt: at };
}

function percent({ hits, of }: Ratio): number {
  return (100 * hits) / of;
}

/** Caches the latest prediction, which is slow to compute and is requested often. */
let predicted: {
  readonly conditions: string;
  readonly points: readonly (readonly [number, number])[];
} = {
  conditions: "",
  points: [],
};

function prediction(
  { conditions }: Staleness,
  world: World,
): readonly (readonly [number, number])[] {
  if (predicted.conditions === conditions) return predicted.points;
  const { n, r, w, asks } = quorumsOf(world.settings);
  const indices = new Map(replicasOf(world).map(({ spec, index }) => [spec.id, index]));
  // All links have the same latency, so the first N nodes can represent any key's replicas.
  const home = ringOf(world)
    .slice(0, n)
    .map((id) => indices.get(id)!);
  const delays = Array.from({ length: (BINS * BIN_WIDTH) / STEP + 1 }, (_, i) => i * STEP);
  const ratios = predictConsistency(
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
  const points = delays.map((delay, i) => [delay / MILLISECOND, 100 * ratios[i]!] as const);
  predicted = { conditions, points };
  return points;
}

function visibility(state: Staleness, world: World): Plot {
  const ratios = state.delays.flatMap((ratio, i) =>
    ratio.of < MIN_READS ? [] : [[((i + 0.5) * BIN_WIDTH) / MILLISECOND, percent(ratio)] as const],
  );
  const linksDiffer = new Set(replicaLatencies(world)).size > 1;
  return {
    id: "visibility",
    title: "How soon a write becomes visible",
    x: axis("time since the last write was acknowledged", {
      unit: "ms",
      from: 0,
      to: (BINS * BIN_WIDTH) / MILLISECOND,
    }),
    y: axis("reads that return it or a newer write", { unit: "%", from: 0, to: 100 }),
    ...beside(
      measuredSeries("measured", "this run", "points", ratios),
      () => publishedSeries("wars", "WARS, for these latencies", "line", prediction(state, world)),
      modelFault(world) ??
        (linksDiffer ? "the links between replicas have different latencies" : null),
    ),
  };
}

function versions(state: Staleness, world: World): Plot {
  const quorums = quorumsOf(world.settings);
  const ratios = state.versions.flatMap((ratio, i) =>
    ratio.of < MIN_READS ? [] : [[i + 1, percent(ratio)] as const],
  );
  const bound = Array.from(
    { length: VERSIONS },
    (_, i) => [i + 1, 100 * kStaleness(quorums, i + 1)] as const,
  );
  return {
    id: "versions",
    title: "How many writes a read misses",
    x: axis("k", { from: 1, to: VERSIONS }),
    y: axis("reads that missed the k newest", { unit: "%", from: 0, to: 100 }),
    ...beside(
      measuredSeries("measured", "this run", "bars", ratios),
      () => publishedSeries("closed-form", "upper bound (random quorums)", "points", bound),
      modelFault(world),
    ),
  };
}

export const staleness = defineChecks<typeof logEvents>().defineMetric<Staleness>({
  id: "pbs",
  start: emptyCounts,
  measuredAt: (state) => state.measuredAt,
  on: {
    // Forget the commits that a fault might have affected.
    intervention: (state, { data }) =>
      data.what.type === "client" ? state : { ...state, commits: {} },
    log: {
      "write-done": (state, write, { time }) => recordCommit(state, write, time),
      "read-done": (state, read, { time }, world) =>
        anyFault(world) === null ? recordRead(state, read, time) : state,
    },
  },
  step(state, _, world) {
    const { settings, network } = world;
    if (settings === state.settings && network === state.network) return state;
    return predictionKey(world) === state.conditions
      ? { ...state, settings, network }
      : emptyCounts(world);
  },
  read(state, world) {
    const [last] = state.versions;
    const fault = anyFault(world);
    const missed = fault !== null || last!.of < MIN_READS ? null : Math.round(percent(last!));
    const bound = Math.round(100 * kStaleness(quorumsOf(world.settings), 1));
    return [
      metricValue("missed", "of reads missed the last write", missed, {
        unit: "%",
        tone: (percent) => (percent === 0 ? "good" : "bad"),
        ...(fault !== null && { note: `Reads aren’t counted while ${fault}.` }),
      }),
      computedValue(
        "by-chance",
        "upper bound (random quorums)",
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
