/** The lesson's figures, and the share of right jobs beside the formula. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  nodeSelectors,
  figureMetric,
  plural,
  publishedSeries,
  type TableCell,
  type TableRow,
} from "#sdk";
import { AGENT, type Agent } from "./agent.ts";
import type { logEvents } from "./text.ts";
import { MANAGER, type Manager } from "./manager.ts";
import { isTerminal, type AgentCard } from "./messages.ts";
import { qualityProbabilities, type Quality, type StepResult, type Work } from "./steps.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const agents = nodeSelectors<Agent>(AGENT);
const managers = nodeSelectors<Manager>(MANAGER);

export const organizations = figureMetric("organisations", (world) => ({
  type: "outlines",
  outlines: ["company A", "company B"].map((label, i) => ({
    label,
    nodes: agents
      .all(world)
      .flatMap(({ spec }) => ((spec.config as AgentCard).organisation === label ? spec.id : [])),
    tone: i === 0 ? "read" : "write",
    incomplete: false,
  })),
}));

export const bids = figureMetric("bids", (world) => {
  const manager = managers.getContext(managers.one(world));
  if (!manager) return null;
  const rows = Object.entries(manager.skills).map(([label, skill]) => ({
    label,
    cells: [{ text: skill }, label in manager.bids ? { text: `€${manager.bids[label]}` } : null],
    note: label === manager.contractor ? "wins" : "",
  }));
  return { type: "table", title: "What c1 knows", columns: ["skill", "bid"], rows };
});

const MARKS: Record<StepResult, TableCell> = {
  right: { text: "✓" },
  corrected: { text: "2", tone: "leader" },
  wrong: { text: "✗", tone: "traitor" },
  failed: { text: "!", tone: "traitor" },
};
const ROW = 5;

export const steps = figureMetric("steps", (world) => {
  const tasks = agents.all(world).flatMap((node) => agents.contextOrDisk(node).tasks ?? []);
  const task = tasks.toSorted((a, b) => a.job - b.job).at(-1);
  if (!task) return null;
  const rows = Array.from({ length: task.work.steps / ROW }, (_, i) => ({
    label: `${ROW * i + 1}–${ROW * (i + 1)}`,
    cells: task.results.slice(ROW * i, ROW * (i + 1)).map((result) => MARKS[result]),
  }));
  return { type: "table", title: `The steps of job ${task.job}`, rows };
});

const SHOWN = 6;

/** The latest changes of state. */
export const lifeCycle = defineMetric<readonly TableRow[]>({
  id: "life-cycle",
  start: () => [],
  on: {
    log: {
      stored(rows, { job, taskId, state }) {
        const cell: TableCell = { text: state, tone: isTerminal(state) ? "follower" : "leader" };
        const note = isTerminal(state) ? "terminal" : "";
        return [...rows, { label: `job ${job}, ${taskId}`, cells: [cell], note }].slice(-SHOWN);
      },
    },
  },
  read: () => [],
  figure: (rows) => ({ type: "table", title: "The stored states, in order", rows }),
});

/** The jobs that were worked to their end since the kind of work last changed. */
export type Tally = Work & Readonly<Record<Quality | "jobs", number>>;

const QUALITIES = ["right", "wrong", "failed"] as const;
const percent = (share: number): number => Math.round(1_000 * share) / 10;
const isSame = (a: Work, b: Work): boolean =>
  a.steps === b.steps && a.accuracy === b.accuracy && a.detection === b.detection;

export const tally = defineMetric<Tally | null>({
  id: "tally",
  start: () => null,
  on: {
    log: {
      worked(before, { job: _, quality, ...work }) {
        const count =
          before && isSame(before, work)
            ? before
            : { ...work, jobs: 0, right: 0, wrong: 0, failed: 0 };
        return { ...count, jobs: count.jobs + 1, [quality]: count[quality] + 1 };
      },
    },
  },
  read: (count) => [
    metricValue("jobs", "jobs", count?.jobs ?? 0),
    metricValue("right", "right", count && percent(count.right / count.jobs), { unit: "%" }),
    metricValue("formula", "computed", count && percent(qualityProbabilities(count).right), {
      unit: "%",
    }),
  ],
  plots(count) {
    if (!count) return [];
    const curve = Array.from(
      { length: 51 },
      (_, n) => [n, percent(qualityProbabilities({ ...count, steps: n }).right)] as const,
    );
    const series = [
      measuredSeries("run", "counted", "points", [
        [count.steps, percent(count.right / count.jobs)],
      ]),
      publishedSeries("formula", "computed", "line", curve),
    ];
    const y = axis("right", { unit: "%", from: 0, to: 100 });
    return [{ id: "right", title: "Jobs without a mistake", x: axis("steps"), y, series }];
  },
  figure(count) {
    if (!count) return null;
    const probabilities = qualityProbabilities(count);
    const cell = (share: number) => ({ text: `${percent(share)} %` });
    const counted = QUALITIES.map((quality) => cell(count[quality] / count.jobs));
    const rows: TableRow[] = [
      { label: "counted", cells: counted.map((cell) => ({ ...cell, tone: "leader" })) },
      { label: "computed", cells: QUALITIES.map((quality) => cell(probabilities[quality])) },
    ];
    const title = plural(count.jobs, "{n} job", "{n} jobs");
    return { type: "table", title, columns: QUALITIES, rows };
  },
});
