/** Tests that the checks, metrics, and formulas claim no more than they know. */
import { expect, test } from "vitest";
import { readPlots } from "../../sdk/view/read-metrics.ts";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a swarm of any size finishes, and no sooner than the bound", () => {
  const run = play(scenario, "set peers 14; set chunks 3; set uplink 1.5; set riders 15%", 40);
  // Two of the 14 peers ride free, so the bound is 3 s × 14 / (1.5 + 12).
  expect(metricValueOf(run, "bound").value).toBe(3.1);
  expect(metricValueOf(run, "took").value).toBeGreaterThan(3.1);
});

test("the bound is withheld after an upload is finished early", () => {
  expect(metricValueOf(play(scenario, "at 0.5s fire server upload", 1), "bound").value).toBeNull();
});

test("a wiped peer's chunks don't count twice", () => {
  const { world } = play(scenario, "at 9s crash p1; at 10s restart p1 wiped", 40);
  const progress = readPlots(scenario, world).find(({ id }) => id === "progress")!;
  expect(progress.series[0]!.points.at(-1)![1]).toBe(100);
});
