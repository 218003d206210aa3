/** How often writes conflict, beside the formula; and the versions of a row as a figure. */
import {
  axis,
  defineChecks,
  formatValue,
  hasSeen,
  maxLatency,
  measuredSeries,
  metricValue,
  figureMetric,
  publishedSeries,
  SECOND,
  causalContext,
  type Micros,
  type TableRow,
  type World,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { leaderIndex, rowsIn } from "./leader.ts";
import { leaders } from "./invariants.ts";
import { byTimestamp, EMPTY, rowAt, withRow, type Table, type Write } from "./rows.ts";

/** So many writes of a row are remembered; a conflict with an older one is not counted. */
const RECENT = 64;

export interface Conflicts {
  readonly recent: Table;
  /** Pairs of writes to one row of which neither had seen the other. */
  readonly pairs: number;
  /** The rate is measured from when the network has filled after the last intervention, up to the last write. */
  readonly from: Micros;
  readonly to: Micros;
  readonly pairsBefore: number;
}

/** How long n1's writes take to the other leaders, at most. */
const delays = (world: World) =>
  leaders
    .all(world)
    .slice(1)
    .map((_, i) => maxLatency(world.network.link(0, i + 1)!.conditions.latency));

const resetWindow = (world: World, pairs: number) => ({
  from: world.time + Math.max(...delays(world)),
  to: 0,
  pairsBefore: pairs,
});

/** Pairs a second; null without load, or while too little has been measured. */
export function rateOf({ pairs, pairsBefore, from, to }: Conflicts, { settings }: World) {
  const measurable = settings.parameters["load"] === "on" && to - from > SECOND / 2;
  return measurable ? ((pairs - pairsBefore) * SECOND) / (to - from) : null;
}

/** N (N − 1) w² d / rows, with w = 1 and the mean delay d. Told in turn, d grows with N. */
function computed(world: World, n: number): number {
  const all = delays(world);
  const mean = all.reduce((sum, delay) => sum + delay, 0) / all.length / SECOND;
  const { parameters } = world.settings;
  const delay = parameters["told"] === "in-turn" ? (mean * n) / (all.length + 1) : mean;
  return (n * (n - 1) * delay) / Number(parameters["rows"]);
}

export const conflicts = defineChecks<typeof logEvents>().defineMetric<Conflicts>({
  id: "conflicts",
  start: (world) => ({ recent: EMPTY, pairs: 0, ...resetWindow(world, 0) }),
  on: {
    intervention: (state, _, world) => ({ ...state, ...resetWindow(world, state.pairs) }),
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
          recent: withRow(state.recent, key, [...earlier, write].slice(-RECENT)),
          pairs,
          from: state.from,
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
    const cells = [rate, computed(world, n)].map((value) => ({
      text: value.toFixed(value < 1 ? 2 : 1),
    }));
    const rows = [{ label: `${n} leaders`, cells }];
    return { type: "table", title: "Conflicts a second", columns: ["measured", "computed"], rows };
  },
  plots(state, world) {
    const [rate, n] = [rateOf(state, world), leaders.all(world).length];
    if (world.settings.parameters["load"] !== "on") return [];
    const curve = Array.from({ length: 100 }, (_, i) => [i + 1, computed(world, i + 1)] as const);
    const series = [
      publishedSeries("formula", "computed", "line", curve),
      measuredSeries("rate", "measured", "points", rate === null ? [] : [[n, rate]]),
    ];
    const [x, y] = [axis("leaders", { from: 0, to: 100 }), axis("conflicts a second", { from: 0 })];
    return [{ id: "growth", title: "Conflicts as leaders are added", x, y, series }];
  },
});

/** Each leader's versions of x and those on their way, by what decides between them. */
const versions = figureMetric("versions", (world) => {
  const names = leaders.names(world);
  if (names.length > 3) return null;
  const stamps = byTimestamp(world.settings);
  const line = (label: string, write: Write): TableRow => ({
    label,
    cells: [
      { text: formatValue(write.value), epoch: leaderIndex(write.tag.by) + 1 },
      ...(stamps
        ? [{ text: `${(write.at / SECOND).toFixed(2)} s` }]
        : names.map((id) => ({ text: String(causalContext([write])[id] ?? 0) }))),
    ],
  });
  const stored = leaders
    .all(world)
    .flatMap((node) =>
      rowAt(leaders.contextOrDisk(node).table ?? EMPTY, "x").map((w) =>
        line(`at ${node.spec.id}`, w),
      ),
    );
  const flying = [...world.packets.values()].flatMap(({ message, to }) =>
    (rowsIn(message)["x"] ?? []).map((w) => line(`sent to ${names[to]}`, w)),
  );
  if (stored.length === 0) return null;
  return {
    type: "table",
    title: stamps ? "Timestamps of x" : "Version vectors of x",
    columns: ["value", ...(stamps ? ["timestamp"] : names)],
    rows: [...stored, ...flying.slice(0, 4)],
  };
});

export const metrics = [conflicts, versions];
