/** Metrics for the slots that a gap blocks. */
import {
  axis,
  defineChecks,
  crashExperimentMetric,
  measuredSeries,
  metricValue,
  power,
  SECOND,
  anyFault,
  formulaNote,
  isDisturbance,
  type World,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { jobRate, phase1Quorum, phase2Quorum, RESEND, servers } from "./state.ts";

/** The minimum time between two points of a curve, in seconds, and the maximum number of points. */
const [STEP, POINTS] = [0.01, 300];

/** The highest chosen slot and the highest applied slot at a simulated time. */
type Point = readonly [seconds: number, chosen: number, applied: number];

export interface Progress {
  readonly now: Point;
  readonly points: readonly Point[];
  /** The largest number of chosen slots that were blocked at the same time since the load last changed. */
  readonly most: number;
  /** The first assumption of the formula for `most` that has failed in that time, or null. */
  readonly fault: string | null;
  /** How many slots were chosen. `retried` counts those that needed a resend. */
  readonly slots: number;
  readonly retried: number;
}

function advanced(progress: Progress, time: number, chosen: number, applied: number): Progress {
  const { now: last, points } = progress;
  if (chosen <= last[1] && applied <= last[2]) return progress;
  const now = [time / SECOND, Math.max(chosen, last[1]), Math.max(applied, last[2])] as const;
  const due = last[0] - (points.at(-1)?.[0] ?? -STEP) >= STEP;
  return { ...progress, now, points: due ? [...points.slice(1 - POINTS), last] : points };
}

/** Rate × timeout assumes that one resend closes a gap, and that nothing but message loss opens one. */
function formulaFault(world: World): string | null {
  const fault = anyFault(world, { maxLoss: 1, maxDelay: RESEND / 2 });
  return fault && `${fault} for part of the measurement`;
}

export const gap = defineChecks<typeof logEvents>().defineMetric<Progress>({
  id: "gap",
  start: () => ({ now: [0, 0, 0], points: [], most: 0, fault: null, slots: 0, retried: 0 }),
  measuredAt: ({ now }) => now[0] * SECOND,
  step: (progress, { events }, world) =>
    progress.fault === null && events.some(isDisturbance)
      ? { ...progress, fault: formulaFault(world) }
      : progress,
  on: {
    intervention: (progress, { data: { what } }) =>
      what.type === "set" && what.parameter === "load"
        ? { ...progress, most: 0, fault: null }
        : progress,
    log: {
      chosen: (progress, { slot, tries }, { time }) => ({
        ...advanced(progress, time, slot, 0),
        slots: progress.slots + 1,
        retried: progress.retried + Number(tries > 1),
      }),
      resent(progress, { slot }, { node }, world) {
        const { proposals } = servers.getContext(world.node(node))!;
        const isRepeated = proposals.some(
          (proposal) => proposal.slot === slot && proposal.tries > 2,
        );
        return progress.fault === null && isRepeated
          ? { ...progress, fault: `slot ${slot} needed more than one resend` }
          : progress;
      },
      applied: (progress, { last }, { time }) => advanced(progress, time, 0, last),
      blocked: (progress, { waiting }) => ({ ...progress, most: Math.max(progress.most, waiting) }),
    },
  },
  read: ({ now, most }) => [
    metricValue("applied", "slots applied", now[2]),
    metricValue("most", "most slots blocked", most),
  ],
  figure({ most, fault }, { settings }) {
    const computed = (jobRate(settings) * RESEND) / SECOND;
    if (computed === 0) return null;
    return {
      type: "table",
      title: "Chosen slots behind a gap",
      columns: ["measured", "rate × timeout"],
      rows: [
        {
          label: "peak",
          cells: [{ text: String(most) }, fault === null ? { text: String(computed) } : null],
        },
      ],
      ...(fault !== null && { note: formulaNote(fault) }),
    };
  },
  plots({ points, now }) {
    const curve = (i: 1 | 2) => [...points, now].map((point) => [point[0], point[i]] as const);
    const series = [
      { ...measuredSeries("chosen", "highest chosen", "steps", curve(1)), tone: "leader" },
      { ...measuredSeries("applied", "applied", "steps", curve(2)), tone: "follower" },
    ] as const;
    const [x, y] = [axis("time", { unit: "s" }), axis("slot", { from: 0 })];
    return [{ id: "progress", title: "Chosen and applied", x, y, series }];
  },
});

/** Only the second command survives if the first misses the whole next phase 1 quorum and the second doesn’t. */
export const crashExperiment = crashExperimentMetric("Multi-Paxos", (loss, { settings }) => {
  if (phase2Quorum(settings) === 1)
    return "a quorum of 1 chooses both commands before the leader stops";
  const missed = power(loss, phase1Quorum(settings));
  return missed * (1 - missed);
});

export const metrics = [gap, crashExperiment];
