/** Measures the latest job, and compares its map phase with the computed one. */
import {
  comparisonTable,
  computedValue,
  defineChecks,
  faultAtStart,
  meanDelay,
  metricValue,
  SECOND,
  withFirstFault,
  type Micros,
} from "#sdk";
import { coordinators } from "./invariants.ts";
import { isMap, splitOf } from "./job.ts";
import { COORDINATOR } from "./messages.ts";
import { expectedMapPhase } from "./published.ts";
import type { logEvents } from "./text.ts";

type Times = Readonly<{ allButOne: Micros | null; all: Micros | null }>;
type Job = Times &
  Readonly<{
    began: Micros;
    delay: Micros;
    took: Micros | null;
    read: number;
    expected: Times;
    fault: string | null;
  }>;

const UNKNOWN: Times = { allButOne: null, all: null };
const NO_JOB: Job = {
  ...UNKNOWN,
  began: 0,
  delay: 0,
  took: null,
  read: 0,
  expected: UNKNOWN,
  fault: null,
};
const seconds = (time: Micros | null) => time && Math.round((10 * time) / SECOND) / 10;

function cellsOf({ allButOne, all }: Times): string[] {
  const share = all && `${Math.round((100 * (all - allButOne!)) / all)}%`;
  return [...[allButOne, all].map((time) => (time ? `${seconds(time)} s` : "…")), share || "…"];
}

export const mapPhase = defineChecks<typeof logEvents>().defineMetric<Job>({
  id: "map-phase",
  start: () => NO_JOB,
  on: {
    log: {
      "job-started"(_, __, { time: began }, world) {
        const delay = meanDelay(world, COORDINATOR, "w1");
        const expected = expectedMapPhase(world.settings, 2 * delay);
        return { ...NO_JOB, began, delay, expected, fault: faultAtStart(world, [delay, delay]) };
      },
      "maps-left": (job, { left }, { time }) => ({
        ...job,
        [left === 0 ? "all" : "allButOne"]: time - job.began,
      }),
      "job-done": (job, _, { time }) => ({ ...job, took: time - job.began }),
      finished: (job, { task }) =>
        isMap(task) ? { ...job, read: job.read + splitOf(task).length } : job,
    },
    intervention: (job, { data: { what } }) =>
      job.all === null &&
      job.expected.all !== null &&
      (what.type === "rule" || (what.type === "set" && what.parameter === "threshold"))
        ? { ...job, fault: "a setting changed during the job" }
        : job,
  },
  step: (job, step, world) => withFirstFault(job, step, world, [job.delay, job.delay]),
  read({ all, took, read, expected, fault }, world) {
    const { slots, mapsLeft = null } = coordinators.oneContext(world) ?? {};
    const lost = slots?.filter(({ alive }) => !alive).length ?? null;
    return [
      metricValue("map-seconds", "seconds for the map phase", seconds(all)),
      computedValue("map-computed", "computed seconds", seconds(expected.all), fault),
      metricValue("maps-left", "map tasks left", mapsLeft, { kind: "current" }),
      metricValue("votes-read", "votes read by map tasks", read),
      metricValue("lost-workers", "lost workers", lost, { kind: "current" }),
      metricValue("job-seconds", "seconds for the whole job", seconds(took)),
    ];
  },
  figure(job) {
    const [measured, computed] = [cellsOf(job), cellsOf(job.expected)];
    const labels = ["All but one", "All", "Last task’s share"];
    const rows = labels.map((label, i) => [label, measured[i]!, computed[i]!] as const);
    return comparisonTable("Time until the map tasks are done", rows, job.fault);
  },
});
