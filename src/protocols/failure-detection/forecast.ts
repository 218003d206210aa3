/**
 * Predicts the false alarms in a run's first hour without simulating it. A hundred nodes send 36 million heartbeats in
 * that time, which is far too many to deliver. However, their send times are known, and the network can tell which
 * ones it will lose.
 */
import {
  axis,
  defineChecks,
  measuredSeries,
  MINUTE,
  publishedSeries,
  SECOND,
  willLose,
  formulaNote,
  type Illustration,
  type Micros,
  type Network,
  type NodeId,
  type Plot,
  type World,
} from "#sdk";
import { lossIn, unevenLoss } from "./assumptions.ts";
import { PERIOD, secondsBetweenAlarms } from "./detectors.ts";
import { members } from "./machine.ts";

const MISSED = 3;
const MINUTES = 60;
const lost = willLose("Heartbeat");

/**
 * Calls `found` for each run of three or more lost heartbeats on a link, with the time at which the third is sent and the link's
 * ends. All nodes must be up and undisturbed. Times are simulated µs.
 */
export function findLosses(
  { nodes, network }: World,
  until: Micros,
  found: (time: Micros, from: NodeId, to: NodeId) => void,
): void {
  for (const from of nodes) {
    const { phase } = members.getContext(from)!;
    for (const to of nodes) {
      if (from === to) continue;
      const link = network.link(from.index, to.index)!;
      // Any three consecutive losses include one of every third heartbeat, so check only those and their neighbors.
      for (let time = phase; time < until; time += MISSED * PERIOD) {
        if (!lost(link, time)) continue;
        let first = time;
        while (first > phase && lost(link, first - PERIOD)) first -= PERIOD;
        while (time < until && lost(link, time)) time += PERIOD;
        if (time - first >= MISSED * PERIOD)
          found(first + (MISSED - 1) * PERIOD, from.spec.id, to.spec.id);
      }
    }
  }
}

function plotsOf(world: World): Plot[] {
  const loss = lossIn(world);
  const fault = unevenLoss(world);
  if (loss === 0 && fault === null) return [];
  const counts = Array.from({ length: MINUTES + 1 }, () => 0);
  findLosses(world, MINUTES * MINUTE, (time) => counts[Math.ceil(time / MINUTE)]!++);
  let sum = 0;
  const points = counts.map((count, minute) => [minute, (sum += count)] as const);
  const computed =
    (MINUTES * MINUTE) / SECOND / secondsBetweenAlarms(world.nodes.length, loss, MISSED);
  return [
    {
      id: "hour",
      title: "False alarms in the first hour",
      x: axis("minutes", { from: 0, to: MINUTES }),
      y: axis("false alarms so far", { from: 0 }),
      ...(fault !== null && { note: formulaNote(fault) }),
      series: [
        measuredSeries("counted", "this run", "steps", points),
        ...(fault !== null
          ? []
          : [
              publishedSeries("computed", "expected", "line", [
                [0, 0],
                [MINUTES, computed],
              ]),
            ]),
      ],
    },
  ];
}

/** Caches the plots, because the page requests them repeatedly. */
const plotCache = new WeakMap<Network, Plot[]>();

function cachedPlotsOf(world: World): Plot[] {
  if (!plotCache.has(world.network)) plotCache.set(world.network, plotsOf(world));
  return plotCache.get(world.network)!;
}

export interface Hour {
  /** The false alarms in each minute, and the hour's total according to the formula. */
  readonly perMinute: readonly number[];
  readonly expected: number;
}

function drawHour(world: World): Illustration<Hour> | null {
  const [counted, computed] = cachedPlotsOf(world)[0]?.series ?? [];
  if (!counted || !computed) return null;
  const sums = counted.points.map(([, sum]) => sum);
  return {
    type: "illustration",
    name: "failure-detection/hour",
    title: "One hour on the mountain",
    facts: {
      perMinute: sums.slice(1).map((sum, i) => sum - sums[i]!),
      expected: computed.points.at(-1)![1],
    },
  };
}

/**
 * Tracks whether the run is free of interventions. One could change when heartbeats are sent, which rules out a
 * forecast.
 */
export const forecast = defineChecks().defineMetric<boolean>({
  id: "forecast",
  start: () => true,
  on: {
    intervention: (undisturbed, { data: { what, initially } }) =>
      undisturbed && initially === true && (what.type === "loss" || what.type === "latency"),
  },
  read: () => [],
  plots: (undisturbed, world) => (undisturbed ? cachedPlotsOf(world) : []),
  figure: (undisturbed, world) => (undisturbed ? drawHour(world) : null),
});
