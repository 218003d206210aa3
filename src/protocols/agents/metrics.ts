/** Draws the lesson's figures, and compares the fraction of correct jobs with the formula. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  nodeSelectors,
  figureMetric,
  plural,
  publishedSeries,
  computedValue,
  formulaNote,
  SECOND,
  valueColor,
  type Annotation,
  type TableCell,
  type TableRow,
  type Micros,
} from "#sdk";
import { AGENT, type Agent } from "./agent.ts";
import { annotations, type logEvents } from "./text.ts";
import { MANAGER, type Manager } from "./manager.ts";
import { isTerminal, type AgentCard } from "./messages.ts";
import { qualityProbabilities, workOf, type Quality, type StepResult, type Work } from "./steps.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const agents = nodeSelectors<Agent>(AGENT);
const managers = nodeSelectors<Manager>(MANAGER);

export const organizations = figureMetric("organisations", (world) => ({
  type: "outlines",
  outlines: ["Acme", "Bolt"].map((label, i) => ({
    label,
    nodes: agents
      .all(world)
      .flatMap(({ spec }) => ((spec.config as AgentCard).organization === label ? spec.id : [])),
    tone: i === 0 ? "read" : "write",
    incomplete: false,
  })),
}));

export const bids = figureMetric("bids", (world) => {
  const manager = managers.getContext(managers.one(world));
  if (!manager) return null;
  const rows = Object.entries(manager.skills).map(([label, skill]) => ({
    label,
    cells: [
      { text: skill, epoch: valueColor(skill) },
      label in manager.bids ? { text: `$${manager.bids[label]}` } : null,
    ],
    note: label === manager.contractor ? "wins" : "",
  }));
  return { type: "table", title: "What c1 knows", columns: ["skill", "bid"], rows };
});

const MARKS: Record<StepResult, TableCell> = {
  right: { text: "✓", tone: "follower" },
  corrected: { text: "2", tone: "leader" },
  wrong: { text: "✗", tone: "traitor" },
  failed: { text: "!", tone: "traitor" },
};

export const steps = figureMetric("steps", (world) => {
  const tasks = agents.all(world).flatMap((node) => agents.contextOrDisk(node).tasks ?? []);
  const task = tasks.toSorted((a, b) => a.job - b.job).at(-1);
  if (!task) return { type: "table", title: "No task has started yet.", rows: [] };
  const count = task.work.steps;
  const cells = Array.from({ length: count }, (_, i): TableCell => {
    const result = task.results[i];
    return result ? MARKS[result] : { text: "·", state: "open" };
  });
  const width = count > 50 ? 10 : 5;
  const rows = Array.from({ length: Math.ceil(count / width) }, (_, i) => ({
    label: `${width * i + 1}–${Math.min(count, width * (i + 1))}`,
    cells: cells.slice(width * i, width * (i + 1)),
  }));
  return { type: "table", title: `Steps of job ${task.job}`, rows };
});

const SHOWN = 6;

/** Lists the latest changes in the tasks' states. */
export const lifeCycle = defineMetric<readonly TableRow[]>({
  id: "life-cycle",
  start: () => [],
  on: {
    log: {
      stored(rows, { job, taskId, state }) {
        const cell: TableCell = { text: state, epoch: valueColor(state) };
        const note = isTerminal(state) ? "terminal" : "";
        return [...rows, { label: `job ${job}, ${taskId}`, cells: [cell], note }].slice(-SHOWN);
      },
    },
  },
  read: () => [],
  figure: (rows) => ({ type: "table", title: "Stored states, in order", rows }),
});

/** Counts the jobs that have ended since the work's parameters last changed. A job that was lost in a crash counts as failed. */
export interface Tally extends Work, Readonly<Record<Quality | "jobs" | "lost", number>> {
  /** The job that was counted last, and when. */
  readonly last: { readonly job: number; readonly quality: Quality; readonly at: Micros };
}

const QUALITIES = ["right", "wrong", "failed"] as const;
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
      worked: (before, { job, quality, ...work }, { time }) =>
        counted(before, work, { job, quality, at: time }),
    },
    return(before, { time, data: { op: job, data } }, { settings }) {
      if (data?.["reason"] !== "failed" && data?.["reason"] !== "task not found") return before;
      const last = { job, quality: "failed", at: time } as const;
      if (before?.last.job !== job) {
        const count = counted(before, workOf(settings.parameters), last);
        return { ...count, lost: count.lost + 1 };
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
    metricValue("jobs", "jobs", count?.jobs ?? 0),
    metricValue("right", "right", count && percent(count.right / count.jobs), { unit: "%" }),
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
    const probabilities = qualityProbabilities(count);
    const cell = (fraction: number) => ({ text: `${percent(fraction)}%` });
    const cells = QUALITIES.map((quality) => cell(count[quality] / count.jobs));
    const counts = QUALITIES.map((quality): TableCell => {
      const tone = quality === "right" ? "follower" : count[quality] > 0 ? "traitor" : "plain";
      return { text: `${count[quality]}`, tone };
    });
    const rows: TableRow[] = [
      { label: "jobs", cells: counts },
      { label: "measured", cells },
      { label: "computed", cells: QUALITIES.map((quality) => cell(probabilities[quality])) },
    ];
    const title = plural(count.jobs, "{n} job", "{n} jobs");
    const table = { type: "table", title, columns: QUALITIES, rows } as const;
    const fault = faultOf(count);
    return fault === null ? table : { ...table, rows: rows.slice(0, 2), note: formulaNote(fault) };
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
export const finalStates = defineMetric<number>({
  id: "final-states",
  current: true,
  start: () => 0,
  step: (_, __, world) => managers.getContext(managers.one(world))?.reported.length ?? 0,
  read: (count) => [
    metricValue("final-states", "final states of the latest job", count, {
      kind: "current",
      tone: count > 1 ? "bad" : "plain",
    }),
  ],
});
