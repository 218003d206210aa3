/**
 * Compares fixed timeouts and phi accrual on the same heartbeats. Every gap between two heartbeats from a live node is
 * tested against each detector. A gap that reaches the timeout is one false alarm, counted when the gap ends. Changing
 * the loss rate restarts the count. The selected detector's false alarms are also counted as the nodes raise them.
 */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  SECOND,
  anyFault,
  computedValue,
  faultInStep,
  formatSpan,
  numberOf,
  ruleOn,
  type Micros,
  type NodeId,
  type Plot,
  type World,
} from "#sdk";
import { jitterIn, lossIn, unevenLoss } from "./assumptions.ts";
import { drawBills } from "./club.ts";
import { DETECTORS, PERIOD, secondsBetweenAlarms } from "./detectors.ts";
import { members, TRUST_AGAIN, watchOf } from "./machine.ts";
import type { logEvents } from "./text.ts";

/** The timeouts for one, two, and three missed heartbeats. */
const FIXED = ["1.5s", "2.5s", "3.5s"] as const;
const COMPARED = [...FIXED, "phi-1", "phi-3", "phi-8", "phi-20"] as const;

/** What has been counted since `since`, in simulated µs. */
export interface Tally {
  readonly since: Micros;
  readonly restarted: Readonly<Record<NodeId, Micros>>;
  readonly gaps: number;
  /** For each compared detector: its false alarms, and the sum of its timeouts. */
  readonly scores: readonly { readonly count: number; readonly waited: Micros }[];
  /** When the latest gap ended, or null if none has. */
  readonly latest: Micros | null;
  /** The suspicions of live nodes since the later of `since` and the last change of the settings. */
  readonly raised: { readonly count: number; readonly since: Micros };
  /** The first assumption of the formula that failed during the count, or null. */
  readonly fault: string | null;
  /** How much two delays on one link can differ. */
  readonly jitter: Micros;
}

const networkFault = (world: World): string | null =>
  anyFault(world, { maxLoss: 1, maxDuplication: 0 }) ?? unevenLoss(world);

const start = (world: World): Tally => ({
  since: world.time,
  latest: null,
  raised: { count: 0, since: world.time },
  fault: null,
  jitter: jitterIn(world),
  restarted: {},
  gaps: 0,
  scores: COMPARED.map(() => ({ count: 0, waited: 0 })),
});

const rounded = (value: number): number | null =>
  Number.isFinite(value) ? Number(value.toPrecision(value < 10 ? 2 : 3)) : null;

/** Names the assumption that keeps the formula from describing a fixed timeout, or returns null. */
function faultFor({ fault, jitter }: Tally, timeout: Micros): string | null {
  if (fault !== null) return fault;
  if (timeout < PERIOD) return "the timeout is shorter than the time between heartbeats";
  // The formula assumes that only the number of lost heartbeats decides whether the timeout expires.
  const margin = Math.min(timeout % PERIOD, PERIOD - (timeout % PERIOD));
  return jitter < margin
    ? null
    : `with delays that vary by ${formatSpan(jitter)}, timing decides whether a timeout of ${formatSpan(timeout)} expires`;
}

/** Returns the measured and computed seconds between a fixed timeout's false alarms. Null means that there are none. */
function intervals(tally: Tally, world: World, timeout: Micros, { count, since }: Tally["raised"]) {
  const missed = Math.floor(timeout / PERIOD);
  // Time without any heartbeats doesn't count, and no gap of this length can end in the first seconds.
  const until = Math.min(world.time, (tally.latest ?? since) + PERIOD);
  const watched = (until - since) / SECOND - missed - 1;
  return {
    counted: watched > 0 ? rounded(watched / count) : null,
    computed: rounded(secondsBetweenAlarms(world.nodes.length, lossIn(world), missed)),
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
    { id: "trade-off", title: "False alarms vs. detection time", ...axes, series: [fixed] },
    {
      id: "compared",
      title: "Two detectors on the same heartbeats",
      ...axes,
      series: [fixed, phi],
    },
  ];
}

/** Compares the selected phi threshold with the two longer fixed timeouts, or else the three fixed timeouts. */
function bills({ gaps, scores }: Tally, { settings }: World) {
  if (gaps === 0) return null;
  const phi = COMPARED.findIndex(
    (id) => id.startsWith("phi") && id === settings.parameters["detector"],
  );
  return drawBills(
    [Math.max(0, phi), 1, 2].map((i) => ({
      name: i < FIXED.length ? (phi < 0 ? "Timeout" : "Fixed") : "Phi",
      wait: scores[i]!.waited / gaps,
      count: scores[i]!.count,
    })),
  );
}

export const alarms = defineChecks<typeof logEvents>().defineMetric<Tally>({
  id: "alarms",
  start,
  on: {
    intervention(before, event, world) {
      const { type } = event.data.what;
      let tally = type === "loss" ? start(world) : before;
      if (type === "set" || type === "rule")
        tally = { ...tally, raised: { count: 0, since: world.time } };
      if (type === "latency") {
        const changed = tally.gaps > 0 ? "the latency changed during the count" : null;
        tally = { ...tally, jitter: jitterIn(world), fault: tally.fault ?? changed };
      }
      return { ...tally, fault: tally.fault ?? faultInStep([event], world, networkFault) };
    },
    log: {
      suspected: (tally, { peer }, _, world) =>
        world.node(peer).status === "crashed"
          ? tally
          : { ...tally, raised: { ...tally.raised, count: tally.raised.count + 1 } },
    },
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
    return { ...tally, gaps: tally.gaps + 1, scores, latest: time };
  },
  measuredAt: ({ latest }) => latest,
  // Under heavy loss, two nodes may not hear each other for several seconds.
  staleAfter: 10 * SECOND,
  read(tally, world) {
    const { settings } = world;
    const count = metricValue("alarms", "false alarms", tally.raised.count, {
      tone: (value) => (value > 0 ? "bad" : "plain"),
    });
    const timeout = numberOf(settings.parameters["detector"]);
    if (Number.isNaN(timeout)) return [count];
    const { counted, computed } = intervals(tally, world, timeout, tally.raised);
    const fault = ruleOn(settings, TRUST_AGAIN)
      ? faultFor(tally, timeout)
      : "suspicions are never withdrawn";
    return [
      count,
      metricValue("between", "seconds between alarms", counted),
      computedValue("formula", "predicted", computed, fault),
    ];
  },
  plots,
  figure: bills,
});
