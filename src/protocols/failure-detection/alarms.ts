/**
 * Fixed timeouts and phi accrual over the same heartbeats. Each gap between two heartbeats of a live node is put to every detector: a
 * gap that reaches its timeout is one false alarm, counted when the gap ends. A new loss rate starts a new count.
 */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  SECOND,
  type Micros,
  type NodeId,
  type Plot,
  type World,
} from "#sdk";
import { DETECTORS, secondsBetweenAlarms } from "./detectors.ts";
import { members, watchOf } from "./machine.ts";

/** In the order of missed heartbeats: one, two, three. */
const FIXED = ["1.5s", "2.5s", "3.5s"] as const;
const COMPARED = [...FIXED, "phi-1", "phi-3", "phi-8", "phi-20"] as const;

/** What has been counted since `since`, in simulated µs. */
export interface Tally {
  readonly since: Micros;
  readonly restarted: Readonly<Record<NodeId, Micros>>;
  readonly gaps: number;
  /** For each compared detector: its false alarms, and the sum of its timeouts. */
  readonly scores: readonly { readonly count: number; readonly waited: Micros }[];
}

const start = ({ time }: World): Tally => ({
  since: time,
  restarted: {},
  gaps: 0,
  scores: COMPARED.map(() => ({ count: 0, waited: 0 })),
});

const rounded = (value: number): number | null =>
  Number.isFinite(value) ? Number(value.toPrecision(value < 10 ? 2 : 3)) : null;

/** Seconds between false alarms after so many missed heartbeats; null: none. The formula takes the loss of n2 → n1 for all links. */
function intervals({ since, scores }: Tally, { time, nodes, network }: World, missed: number) {
  // No gap of this length can end in the first seconds.
  const watched = Math.max(0, (time - since) / SECOND - missed - 1);
  const { loss } = network.link(1, 0)!.conditions;
  return {
    counted: rounded(watched / scores[missed - 1]!.count),
    computed: rounded(secondsBetweenAlarms(nodes.length, loss, missed)),
  };
}

function plots({ gaps, scores }: Tally): Plot[] {
  if (gaps === 0) return [];
  const points = scores.map(({ count, waited }) => [waited / gaps / SECOND, count] as const);
  const fixed = measuredSeries("fixed", "fixed", "line", points.slice(0, FIXED.length));
  const phi = measuredSeries("phi", "phi", "line", points.slice(FIXED.length));
  const axes = {
    x: axis("detection time in seconds", { from: 1 }),
    y: axis("false alarms", { from: 0 }),
  };
  return [
    { id: "trade-off", title: "False alarms against detection time", ...axes, series: [fixed] },
    { id: "compared", title: "Two detectors, the same heartbeats", ...axes, series: [fixed, phi] },
  ];
}

export const alarms = defineChecks().defineMetric<Tally>({
  id: "alarms",
  start,
  on: {
    intervention: (tally, { data }, world) => (data.what.type === "loss" ? start(world) : tally),
    restart: (tally, { node, time }) => ({
      ...tally,
      restarted: { ...tally.restarted, [node]: time },
    }),
  },
  step(tally, step, { time }) {
    const peer = step.events.find(({ type }) => type === "deliver")?.peer;
    const [before, after] = [members.contextBefore(step), members.getContext(step.node)];
    if (!peer || !before || !after) return tally;
    const { heard, last, sample } = watchOf(before, peer);
    const gap = watchOf(after, peer).last - last;
    if (!heard || time - gap < (tally.restarted[peer] ?? tally.since)) return tally;
    const scores = tally.scores.map(({ count, waited }, i) => {
      const timeout = DETECTORS[COMPARED[i]!](sample);
      return { count: count + Number(gap >= timeout), waited: waited + timeout };
    });
    return { ...tally, gaps: tally.gaps + 1, scores };
  },
  read(tally, world) {
    const chosen = COMPARED.findIndex((id) => id === world.settings.parameters["detector"]);
    if (chosen < 0) return [];
    const count = metricValue("alarms", "past false alarms", tally.scores[chosen]!.count);
    if (chosen >= FIXED.length) return [count];
    const { counted, computed } = intervals(tally, world, chosen + 1);
    return [
      count,
      metricValue("between", "seconds between them", counted),
      metricValue("formula", "computed", computed),
    ];
  },
  plots,
  figure: (tally, world) => ({
    type: "table",
    title: "False alarms, by heartbeats missed in a row",
    columns: ["alarms", "every", "computed"],
    rows: FIXED.map((_, i) => {
      const { counted, computed } = intervals(tally, world, i + 1);
      const times = [counted, computed].map((value) => (value === null ? "–" : `${value} s`));
      const texts = [String(tally.scores[i]!.count), ...times];
      return { label: `${i + 1} missed`, cells: texts.map((text) => ({ text })) };
    }),
  }),
});
