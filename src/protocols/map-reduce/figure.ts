/** Draws the latest job's tasks over time, with a line for each worker. A large cluster shows only both ends. */
import {
  defineChecks,
  nodeSelectors,
  numeral,
  ruleOn,
  SECOND,
  type Micros,
  type NodeId,
  type Timeline,
  type World,
} from "#sdk";
import { SPECULATE, type Coordinator } from "./coordinator.ts";
import { isMap, planOf } from "./job.ts";
import type { logEvents } from "./text.ts";

type Chart = Readonly<{ from: Micros; lines: readonly Timeline[] }>;
type At = Readonly<{ node: NodeId; time: Micros }>;
const MAX_SPANS = 40;
/** A job with more map tasks than this doesn't name them in the chart. */
const MAX_NAMED = 6;
const coordinators = nodeSelectors<Coordinator>("coordinator");

function emptyChart(world: World): Chart {
  const all = nodeSelectors("worker").names(world);
  const ends = all.length > 9 ? 2 : 3;
  const shown = all.filter((_, i) => i < ends || i >= all.length - ends);
  return { from: world.time, lines: shown.map((label) => ({ label, spans: [] })) };
}

/** Ends a worker's open span, which counts as wasted unless the task `finished`, and starts the `next` ones. */
function advance(
  chart: Chart,
  { node, time }: At,
  finished = false,
  ...next: Timeline["spans"]
): Chart {
  const i = chart.lines.findIndex(({ label }) => label === node);
  if (i < 0) return chart;
  const end = { to: time, ...(!finished && { state: "gone" as const }) };
  const spans = chart.lines[i]!.spans.map((span) =>
    span.to === null ? { ...span, ...end } : span,
  );
  return {
    ...chart,
    lines: chart.lines.with(i, { label: node, spans: [...spans, ...next].slice(-MAX_SPANS) }),
  };
}

/** Sums up a job that has too many tasks to count by eye. */
function progressOf(world: World): { below?: string } {
  const { tasks, needed } = planOf(world.settings.parameters);
  const coordinator = coordinators.getContext(coordinators.one(world));
  if (tasks <= MAX_NAMED || !coordinator) return {};
  const done = coordinator.job === 0 ? 0 : tasks - coordinator.mapsLeft;
  const threshold = ruleOn(world.settings, SPECULATE)
    ? ` Threshold: ${numeral(needed(tasks))}.`
    : "";
  return { below: `${numeral(done)} of ${numeral(tasks)} tasks done.${threshold}` };
}

export const taskChart = defineChecks<typeof logEvents>().defineMetric<Chart>({
  id: "tasks",
  start: emptyChart,
  on: {
    crash: (chart, event) => advance(chart, event),
    log: {
      "job-started": (_, __, ___, world) => emptyChart(world),
      started(chart, { task, backup }, event, { settings }) {
        const { tasks, workers, slowWorkers } = planOf(settings.parameters);
        const slow = Number(event.node.slice(1)) > workers - slowWorkers;
        const [kind, epoch] = backup
          ? ["backup", 3]
          : slow
            ? ["slow", 4]
            : ["", isMap(task) ? 1 : 2];
        const text = tasks > MAX_NAMED ? kind : task;
        return advance(chart, event, false, { from: event.time, to: null, text, epoch });
      },
      finished: (chart, _, event) => advance(chart, event, true),
      canceled: (chart, _, event) => advance(chart, event),
      "fetch-failed": (chart, _, event) => advance(chart, event),
    },
  },
  read: () => [],
  figure({ from, lines }, world) {
    const { settings, time } = world;
    const { deadline, workers } = planOf(settings.parameters);
    const seconds =
      deadline <= 30 * SECOND
        ? deadline / SECOND
        : 10 * Math.ceil((time - from) / SECOND / 10 + 0.1);
    const some = lines.length < workers ? `, on ${lines.length} of ${workers} workers` : "";
    return {
      type: "times",
      title: `Tasks over ${seconds} seconds${some}`,
      from,
      to: from + seconds * SECOND,
      stopwatch: true,
      lines,
      ...progressOf(world),
    };
  },
});
