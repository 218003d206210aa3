/** Measures the conflict rate and compares it with the formula. */
import {
  axis,
  defineChecks,
  hasSeen,
  measuredSeries,
  metricValue,
  publishedSeries,
  SECOND,
  anyFault,
  formulaNote,
  isDisturbance,
  formatValue,
  numeral,
  valueColor,
  type Card,
  type Illustration,
  type Micros,
  type World,
  type Network,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { leaderIndex, writeRateOf } from "./machine.ts";
import { versions } from "./close-ups.ts";
import { discards } from "./discards.ts";
import {
  busyOcean,
  ocean,
  lastSeat,
  refusal,
  ring,
  rivals,
  singleLeader,
  topologies,
  transform,
  vacation,
} from "./illustrations.ts";
import { undoneRemovals } from "./undone-removals.ts";
import { leaders } from "./invariants.ts";
import { EMPTY, loadKey, rowAt, withRow, type Table, type Write } from "./rows.ts";

/** The number of writes to remember per row. Conflicts with older writes aren't counted. */
const RECENT = 1_000;

/** The most trips that the picture has room for, and the most conflicts that it remembers. */
const MAX_TRIPS = 100;
const MAX_CLASHES = 300;

export interface Conflicts {
  readonly recent: Table;
  /** The number of pairs of concurrent writes to the same row. */
  readonly pairs: number;
  /** The most recent of those pairs. */
  readonly latest?: { readonly key: string; readonly writes: readonly Write[] };
  /** The rows and times of the latest conflicts. */
  readonly clashes: readonly { readonly key: string; readonly time: Micros }[];
  /** The measurement window. It starts one network delay after the last intervention and ends at the last write. */
  readonly from: Micros;
  readonly to: Micros;
  readonly pairsBefore: number;
  /** Whether a fault was in effect at `from`. */
  readonly faulty: boolean;
}

/** The delays between leaders, in simulated µs. `varies` says whether any link has a random delay. */
interface Delays {
  readonly mean: Micros;
  readonly longest: Micros;
  readonly varies: boolean;
}

const knownDelays = new WeakMap<Network, Delays>();

function delaysIn({ network, nodes }: World): Delays {
  let delays = knownDelays.get(network);
  if (delays === undefined) {
    const links = [...network.directions()]
      .filter(([from, to]) => leaders.is(nodes[from]!) && leaders.is(nodes[to]!))
      .map(([from, to]) => network.link(from, to)!.conditions.latency);
    const fixed = links.flatMap((latency) => (latency.type === "fixed" ? [latency.value] : []));
    delays = {
      mean: fixed.reduce((sum, delay) => sum + delay, 0) / links.length,
      longest: Math.max(0, ...fixed),
      varies: fixed.length < links.length,
    };
    knownDelays.set(network, delays);
  }
  return delays;
}

/** Starts measuring again. After a fault, leaders first need a write to reveal a gap, and a round trip to fill it. */
function resetWindow(world: World, pairs: number, wasFaulty = false) {
  const { longest } = delaysIn(world);
  const interval = SECOND / (writeRateOf(world.settings) || 1);
  const from = world.time + (wasFaulty ? interval + 3 * longest : longest);
  return { from, to: 0, pairsBefore: pairs, faulty: anyFault(world) !== null };
}

/** With this many leaders, the offsets between their writes average out. */
const MANY_LEADERS = 10;

/** Names the assumption of the formula that fails. Every disturbance restarts the measurement, so the present decides. */
function formulaFault(world: World): string | null {
  if (world.settings.parameters["workload"] !== "off") return "the clients write too";
  const fault = anyFault(world);
  if (fault !== null) return fault;
  const { mean, varies } = delaysIn(world);
  if (varies) return "the delay between leaders varies";
  // Leaders write at fixed intervals, so the number of writes that cross between two of them depends on their offset.
  const crossing = (2 * mean * writeRateOf(world.settings)) / SECOND;
  const isExact = Math.abs(crossing - Math.round(crossing)) < 1e-6;
  return isExact || leaders.all(world).length >= MANY_LEADERS
    ? null
    : `with fewer than ${MANY_LEADERS} leaders, a round trip has to last a whole number of write intervals`;
}

/** Returns conflicts per second, or null if there are no background writes or too few measurements. */
export function rateOf({ pairs, pairsBefore, from, to }: Conflicts, { settings }: World) {
  const measurable = writeRateOf(settings) > 0 && to - from > SECOND / 2;
  return measurable ? ((pairs - pairsBefore) * SECOND) / (to - from) : null;
}

/** Returns N (N − 1) w² d / rows, for write rate w and mean delay d. With staggered propagation, d grows with N. */
function computed(world: World, n: number): number {
  const mean = delaysIn(world).mean / SECOND;
  const { parameters } = world.settings;
  const delay = parameters["told"] === "in-turn" ? (mean * n) / leaders.all(world).length : mean;
  const rate = writeRateOf(world.settings);
  return (n * (n - 1) * rate * rate * delay) / Number(parameters["rows"]);
}

const noteOn = (fault: string | null) => (fault === null ? {} : { note: formulaNote(fault) });

/** Shows the two writes of the latest conflict, each with the leader that accepted it. */
function conflictCard({ latest }: Conflicts): Card {
  if (!latest) return { title: "No conflict yet", value: "?", state: "open" };
  const fields = latest.writes.map(({ tag, value }) => {
    const text = formatValue(value);
    return { label: tag.by, text, epoch: valueColor(text) };
  });
  const title = `Trip ${latest.key.replace(/^\D+(?=\d)/, "")}`;
  return { title, tone: "leader", fields, severity: "warning", stamp: "latest conflict" };
}

export const conflicts = defineChecks<typeof logEvents>().defineMetric<Conflicts>({
  id: "conflicts",
  start: (world) => ({ recent: EMPTY, pairs: 0, clashes: [], ...resetWindow(world, 0) }),
  on: {
    intervention: (state, event, world) =>
      isDisturbance(event) ? { ...state, ...resetWindow(world, state.pairs, state.faulty) } : state,
    log: {
      written(state, { key, write }, { node, time }, world) {
        const { received } = leaders.getContext(world.node(node))!;
        const earlier = rowAt(state.recent, key);
        const missed = earlier.filter(
          (other) =>
            other.tag.by !== node &&
            other.tag.counter > received[leaderIndex(other.tag.by)]! &&
            !hasSeen(write.vector, other),
        );
        const pairs = state.pairs + missed.length;
        return {
          ...state,
          recent: withRow(state.recent, key, [...earlier, write].slice(-RECENT)),
          pairs,
          ...(missed.length > 0 && {
            latest: { key, writes: [missed.at(-1)!, write] },
            clashes: [...state.clashes, { key, time }].slice(-MAX_CLASHES),
          }),
          to: time,
          pairsBefore: time < state.from ? pairs : state.pairsBefore,
        };
      },
    },
  },
  read: ({ pairs }) => [metricValue("conflicts", "conflicts", pairs)],
  figure(state, world) {
    const [rate, n] = [rateOf(state, world), leaders.all(world).length];
    if (rate === null) return null;
    const fault = formulaFault(world);
    const format = (value: number) => value.toFixed(value < 1 ? 2 : 1);
    const delay = numeral(Math.round((10 * delaysIn(world).mean) / SECOND) / 10);
    const cards: Card[] = [
      conflictCard(state),
      {
        title: "Conflicts",
        tone: "candidate",
        emblem: "collision",
        value: format(rate),
        ...(fault === null && {
          fields: [{ label: "predicted", text: format(computed(world, n)) }],
        }),
        stamp: "per second",
      },
    ];
    const note = fault !== null && { below: formulaNote(fault) };
    return { type: "cards", title: `${n} leaders, ${delay} s delay`, rows: [{ cards }], ...note };
  },
  plots(state, world) {
    const [rate, n] = [rateOf(state, world), leaders.all(world).length];
    if (writeRateOf(world.settings) === 0) return [];
    const curve = Array.from({ length: 125 }, (_, i) => [i + 1, computed(world, i + 1)] as const);
    const fault = formulaFault(world);
    const series = [
      ...(fault === null ? [publishedSeries("formula", "predicted", "line", curve)] : []),
      measuredSeries("rate", "measured", "points", rate === null ? [] : [[n, rate]]),
    ];
    const [x, y] = [
      axis("leaders", { from: 0, to: 125 }),
      axis("conflicts per second", { from: 0 }),
    ];
    return [
      { id: "growth", title: "Conflicts as leaders are added", x, y, series, ...noteOn(fault) },
    ];
  },
});

export interface Trips {
  /** For each row, the times of its latest writes and of its latest conflict. */
  readonly trips: readonly { readonly writes: readonly Micros[]; readonly clash: Micros | null }[];
  readonly leaders: number;
  /** The writes per second at each leader. */
  readonly load: number;
  readonly delay: Micros;
  readonly measured: number | null;
}

const MAX_DOTS = 4;

const trips: typeof conflicts = {
  ...conflicts,
  id: "trips",
  read: () => [],
  plots: () => [],
  figure(state, world): Illustration<Trips> | null {
    const rows = Number(world.settings.parameters["rows"]);
    if (rows > MAX_TRIPS) return null;
    const clashes = new Map(state.clashes.map(({ key, time }) => [key, time]));
    return {
      type: "illustration",
      name: "multi-leader/trips",
      title: "Which trips have a conflict?",
      facts: {
        trips: Array.from({ length: rows }, (_, i) => loadKey(i + 1)).map((key) => ({
          writes: rowAt(state.recent, key)
            .slice(-MAX_DOTS)
            .map(({ at }) => at),
          clash: clashes.get(key) ?? null,
        })),
        leaders: leaders.all(world).length,
        load: writeRateOf(world.settings),
        delay: delaysIn(world).mean,
        measured: rateOf(state, world),
      },
    };
  },
};

export const metrics = [
  conflicts,
  trips,
  ocean,
  busyOcean,
  singleLeader,
  refusal,
  ring,
  versions,
  undoneRemovals,
  topologies,
  rivals,
  lastSeat,
  transform,
  vacation,
  discards,
];
