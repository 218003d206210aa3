/** Checks simulated distribution times against the lower bound and the numbers in the lesson. */
import { expect, test } from "vitest";
import type { LessonScenario } from "#sdk";
import type { Run } from "../../sim/run.ts";
import { play } from "../testing/play.ts";
import { progress } from "../../protocols/peer-to-peer/metrics.ts";
import { scenario as whole } from "./scenario.ts";

const scenario = { ...whole, monitors: [], metrics: [progress] };

function metricOf({ scenario: { metrics }, world }: Run<LessonScenario>) {
  const at = metrics.findIndex(({ id }) => id === "time");
  const [metric, state] = [metrics[at]!, world.metrics[at]];
  const values = new Map(metric.read(state, world).map(({ id, value }) => [id, value]));
  return { values, plots: metric.plots!(state, world) };
}

// A simulated second represents a minute. The claims in `runs/5-hundred.txt` cover 100 peers.
test.each([
  { peers: 30, chunks: 100, sharing: "off", hours: 3, tolerance: 0.05 },
  { peers: 10, chunks: 200, sharing: "on", hours: 0.505, tolerance: 0.06 },
  { peers: 30, chunks: 200, sharing: "on", hours: 0.76, tolerance: 0.08 },
  { peers: 300, chunks: 100, sharing: "on", hours: 1.03, tolerance: 0.12 },
])("$peers peers, sharing $sharing", ({ peers, chunks, sharing, hours, tolerance }) => {
  const script = `seed 1; set peers ${peers}; set chunks ${chunks}; set sharing ${sharing}; set uplink 10`;
  const { values } = metricOf(play(scenario, script, 60 * (hours + tolerance)));
  const bound = (60 * peers) / (10 + (sharing === "on" ? peers : 0));
  expect(values.get("bound")).toBeCloseTo(bound, 0);
  expect(values.get("took")).toBeGreaterThanOrEqual(bound);
  expect(Math.abs(values.get("took")! / 60 - hours)).toBeLessThan(tolerance);
});

test.each([
  { run: "7-no-tit-for-tat.txt", shares: [80, 83] },
  { run: "7-free-riders.txt", shares: [92, 45] },
])("the captions say what peers and free riders have in $run", ({ run, shares }) => {
  const { series } = metricOf(play(scenario, run, 45)).plots.find(({ id }) => id === "progress")!;
  expect(series.map(({ points }) => Math.round(points.at(-1)![1]))).toEqual(shares);
});

test("a run in which peers stop sharing does not beat the bound that is shown", () => {
  const { values } = metricOf(play(scenario, "seed 1; at 11s set sharing off", 20));
  expect(values.get("took")).toBeGreaterThanOrEqual(values.get("bound")!);
});

test("of the small swarm's 32 chunks, the server uploads 10", () => {
  expect(metricOf(play(scenario, "2-swarm.txt", 13)).values.get("server")).toBe(31);
});
