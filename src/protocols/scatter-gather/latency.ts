/** How long searches take for the client, by their fan-out, beside what the formula says of a network without faults. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  MILLISECOND,
  percentile,
  plural,
  publishedSeries,
  durationValue,
  type Micros,
  type Plot,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { STALL } from "./leaf.ts";
import { DEADLINE, HEDGE, timeTo, tuning } from "./settings.ts";
import { shardsUpTo } from "./shards.ts";

/** The shortest and the longest time of a message, in simulated ms. */
export const HOP_MS = [80, 120] as const;
/** So many of the last searches are kept. */
const KEPT = 1_000;

interface Search {
  /** Only searches under the same conditions are compared. */
  readonly conditions: string;
  readonly fanOut: number;
  readonly hedges: number;
  readonly time: Micros;
}
type Searches = readonly Search[];

const conditionsOf = ({ rules, parameters }: Settings): string =>
  JSON.stringify([
    rules,
    parameters["slow"],
    parameters["hedge-after"],
    parameters["deadline-after"],
  ]);

function begin(settings: Settings): Search {
  return {
    conditions: conditionsOf(settings),
    fanOut: tuning(settings).fanOut,
    hedges: 0,
    time: 0,
  };
}

function under(settings: Settings, searches: Searches, fanOut = tuning(settings).fanOut): Searches {
  const conditions = conditionsOf(settings);
  return searches.filter((search) => search.fanOut === fanOut && search.conditions === conditions);
}

const percent = (share: number): number => Math.round(1_000 * share) / 10;
const mean = (all: Searches, of: (search: Search) => number): number | null =>
  all.length === 0 ? null : percent(all.reduce((sum, search) => sum + of(search), 0) / all.length);
const slow = (all: Searches) => mean(all, ({ time }) => Number(time > STALL));
const extra = (all: Searches) => mean(all, ({ hedges, fanOut }) => hedges / fanOut);
const timeAt = (all: Searches, share: number) =>
  percentile(
    all.map(({ time }) => time).toSorted((a, b) => a - b),
    share,
  );

/** 1 − (1 − p)ⁿ in per cent; with hedging, p² in place of p. */
function computedSlow(settings: Settings, fanOut = tuning(settings).fanOut): number {
  if (settings.rules[DEADLINE] && timeTo("deadline", settings) < STALL) return 0;
  return percent(1 - (1 - tuning(settings).slow ** (settings.rules[HEDGE] ? 2 : 1)) ** fanOut);
}

function computedExtra(settings: Settings): number {
  if (!settings.rules[HEDGE]) return 0;
  return timeTo("hedge", settings) < 2 * HOP_MS[0] * MILLISECOND
    ? 100
    : percent(tuning(settings).slow);
}

function plotsOf(ended: Searches, settings: Settings): Plot[] {
  const fanOuts = shardsUpTo(tuning(settings).servers);
  const groups = fanOuts.map((n) => under(settings, ended, n)).filter((all) => all.length > 0);
  const points = (of: (all: Searches) => number | null) =>
    groups.map((all) => [all[0]!.fanOut, of(all)!] as const);
  const ms = (p: number) => points((all) => Math.round(timeAt(all, p / 100)! / MILLISECOND));
  const formula = fanOuts.map((n) => [n, computedSlow(settings, n)] as const);
  const x = axis("fan-out", { from: 0, to: fanOuts.length });
  return [
    {
      id: "slow-searches",
      title: "Searches that take over 1 s",
      x,
      y: axis("searches", { unit: "%", from: 0, to: 100 }),
      series: [
        measuredSeries("slow", "measured", "points", points(slow)),
        publishedSeries("formula", "computed", "line", formula),
      ],
    },
    {
      id: "percentiles",
      title: "How long a search takes",
      x,
      y: axis("time", { unit: "ms", from: 0 }),
      series: [50, 99].map((p) => measuredSeries(`p${p}`, `p${p}`, "points", ms(p))),
    },
  ];
}

const row = (label: string, ...values: readonly (number | null)[]) => ({
  label,
  cells: values.map((value) => (value === null ? null : { text: `${value} %` })),
});

export const latency = defineChecks<typeof logEvents>().defineMetric<{
  open: Search;
  ended: Searches;
}>({
  id: "latency",
  start: ({ settings }) => ({ open: begin(settings), ended: [] }),
  on: {
    call: ({ ended }, _, { settings }) => ({ open: begin(settings), ended }),
    log: {
      hedged: ({ open, ended }, { queries }) => ({ open: { ...open, hedges: queries }, ended }),
    },
    return: ({ open, ended }, { time, data }) => ({
      open,
      ended: [...ended.slice(1 - KEPT), { ...open, time: time - data.began }],
    }),
  },
  read({ ended }, { settings }) {
    const all = under(settings, ended);
    return [
      durationValue("p50", "p50", timeAt(all, 0.5)),
      durationValue("p99", "p99", timeAt(all, 0.99)),
      metricValue("slow", "over 1 s", slow(all), { unit: "%" }),
      metricValue("extra", "extra queries", extra(all), { unit: "%" }),
    ];
  },
  figure({ ended }, { settings }) {
    const all = under(settings, ended);
    return {
      type: "table",
      title: `${plural(all.length, "{n} search", "{n} searches")}, fan-out ${tuning(settings).fanOut}`,
      columns: ["measured", "computed"],
      rows: [
        row("over 1 s", slow(all), computedSlow(settings)),
        ...(settings.rules[HEDGE]
          ? [row("extra queries", extra(all), computedExtra(settings))]
          : []),
      ],
    };
  },
  plots: ({ ended }, { settings }) => plotsOf(ended, settings),
});
