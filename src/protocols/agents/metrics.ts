/** Compares the fraction of correct jobs with the formula, and measures what goes wrong for the manager. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  nodeSelectors,
  plural,
  publishedSeries,
  computedValue,
  currentMetric,
  groupFault,
  formulaNote,
  SECOND,
  type Annotation,
  type Micros,
  type Token,
  type WrongAnswer,
} from "#sdk";
import { annotations, type logEvents } from "./text.ts";
import { MANAGER, type Manager } from "./manager.ts";
import { qualityProbabilities, workOf, type Quality, type Work } from "./steps.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const managers = nodeSelectors<Manager>(MANAGER);

/** Counts the jobs that have ended since the work's parameters last changed. A job that was lost in a crash counts as failed. */
export interface Tally extends Work, Readonly<Record<Quality | "jobs" | "lost", number>> {
  /** The job that was counted last, and when. */
  readonly last: { readonly job: number; readonly quality: Quality; readonly at: Micros };
  /** Whether the job that was counted last had already been done. */
  readonly isRepeat?: boolean;
}

const QUALITIES = ["right", "wrong", "failed"] as const;
const SEVERITIES = { right: "good", wrong: "bad", failed: "warning" } as const;
const percent = (fraction: number): number => Math.round(1_000 * fraction) / 10;
const isSame = (a: Work, b: Work): boolean =>
  a.steps === b.steps && a.accuracy === b.accuracy && a.detection === b.detection;

function counted(before: Tally | null, work: Work, last: Tally["last"]): Tally {
  const count =
    before && isSame(before, work)
      ? before
      : { ...work, jobs: 0, right: 0, wrong: 0, failed: 0, lost: 0 };
  return { ...count, last, jobs: count.jobs + 1, [last.quality]: count[last.quality] + 1 };
}

const faultOf = (count: Tally | null): string | null =>
  count?.lost ? `${plural(count.lost, "{n} job was", "{n} jobs were")} lost in a crash` : null;

export const tally = defineMetric<Tally | null>({
  id: "tally",
  start: () => null,
  on: {
    log: {
      worked: (before, { job, quality, ...work }, { time }) => ({
        ...counted(before, work, { job, quality, at: time }),
        isRepeat: before?.last.job === job,
      }),
    },
    return(before, { time, data: { op: job, data } }, { settings }) {
      if (data?.["reason"] !== "failed" && data?.["reason"] !== "task not found") return before;
      const last = { job, quality: "failed", at: time } as const;
      if (before?.last.job !== job) {
        const count = counted(before, workOf(settings.parameters), last);
        return { ...count, lost: count.lost + 1, isRepeat: false };
      }
      const { quality } = before.last;
      if (quality === "failed") return before;
      // The agent finished the steps, but crashed before it saved the result.
      return {
        ...before,
        last,
        [quality]: before[quality] - 1,
        failed: before.failed + 1,
        lost: before.lost + 1,
      };
    },
  },
  measuredAt: (count) => count?.last.at ?? null,
  // The longest job, with the pause before it, takes a little less than this.
  staleAfter: 10 * SECOND,
  read: (count) => [
    metricValue("jobs", "jobs", count?.jobs ?? 0, { tone: count?.isRepeat ? "bad" : "plain" }),
    metricValue("right", "right", count && Math.round((100 * count.right) / count.jobs), {
      unit: "%",
    }),
    computedValue(
      "formula",
      "computed",
      count && percent(qualityProbabilities(count).right),
      faultOf(count),
      { unit: "%" },
    ),
  ],
  plots(count) {
    if (!count) return [];
    const fault = faultOf(count);
    const curve = Array.from(
      { length: Math.max(50, count.steps) + 1 },
      (_, n) => [n, percent(qualityProbabilities({ ...count, steps: n }).right)] as const,
    );
    const series = [
      measuredSeries("run", "measured", "points", [
        [count.steps, percent(count.right / count.jobs)],
      ]),
      ...(fault === null ? [publishedSeries("formula", "computed", "line", curve)] : []),
    ];
    const y = axis("right", { unit: "%", from: 0, to: 100 });
    return [
      {
        id: "right",
        title: "Jobs without a mistake",
        x: axis("steps"),
        y,
        series,
        ...(fault !== null && { note: formulaNote(fault) }),
      },
    ];
  },
  figure(count) {
    if (!count) return null;
    const expected = percent(qualityProbabilities(count).right);
    const fault = faultOf(count);
    const tokens = Array.from({ length: 50 }, (_, i): Token => {
      const job = ((i + 0.5) * count.jobs) / 50;
      const quality =
        job < count.right ? "right" : job < count.right + count.wrong ? "wrong" : "failed";
      return { severity: SEVERITIES[quality] };
    });
    const fields = QUALITIES.map((label) => ({
      label,
      text: String(count[label]),
      severity: SEVERITIES[label],
    }));
    const emblem = count.wrong > 0 ? "nauseated-face" : "partying-face";
    return {
      type: "cards",
      title: `${plural(count.jobs, "{n} menu", "{n} menus")} (each dot is 2%)`,
      rows: [
        {
          cards: [
            { tokens, tokensPerLine: 10 },
            { emblem, fields },
          ],
        },
      ],
      below: fault === null ? `Expected: ${Math.round(expected)}% right` : formulaNote(fault),
    };
  },
});

interface Delivery {
  /** The latest job that an agent worked on, and what is wrong with its result. */
  readonly job: number | null;
  readonly flaw: keyof typeof annotations | null;
  readonly annotation: Annotation | null;
}

/** Annotates the manager when it accepts a completed job that has a mistake or was done twice. */
export const flaws = defineMetric<Delivery>({
  id: "flaws",
  start: () => ({ job: null, flaw: null, annotation: null }),
  on: {
    log: {
      worked(before, { job, quality }) {
        const flaw = job === before.job ? "twice" : quality === "wrong" ? "wrong" : null;
        return { job, flaw, annotation: null };
      },
    },
    return(before, { id: cause, node, data: { op, outcome } }) {
      if (outcome !== "ok" || op !== before.job || before.flaw === null) return before;
      return { ...before, annotation: { node, cause, ...annotations[before.flaw](op) } };
    },
  },
  read: () => [],
  annotate: ({ annotation }) => annotation,
});

/** Counts the different terminal states that the manager has received for its latest job. */
export const finalStates = defineMetric<{
  readonly count: number;
  readonly wrongAnswers: readonly WrongAnswer[];
}>({
  id: "final-states",
  current: true,
  start: () => ({ count: 0, wrongAnswers: [] }),
  step(before, _, world) {
    const node = managers.one(world);
    const { reported = [], job = 0 } = managers.getContext(node) ?? {};
    const count = reported.length;
    if (count === before.count) return before;
    const answer = { client: node.spec.id, op: job, note: "which one?" };
    return { count, wrongAnswers: count > 1 ? [answer] : [] };
  },
  read: ({ count, wrongAnswers }) => [
    metricValue("final-states", "final states of the latest job", count, {
      kind: "current",
      tone: count > 1 ? "bad" : "plain",
      wrongAnswers,
    }),
  ],
});

/** Counts the manager's open job if a fault separates the manager from the agent that it hired. */
export const stranded = currentMetric("stranded", (world) => {
  const node = managers.one(world);
  const manager = managers.getContext(node);
  const hired = manager?.open ? manager.contractor : null;
  const fault = hired ? groupFault(world, [node.spec.id, hired], { maxDelay: SECOND }) : null;
  return [metricValue("stranded", "jobs hit by a fault now", Number(fault !== null))];
});
