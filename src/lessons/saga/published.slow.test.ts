/** Checks simulated trips against the formula and the lesson's numbers. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { outcomeProbabilities, tally, type Tally } from "../../protocols/saga/metrics.ts";
import { scenario } from "./scenario.ts";

/** Runs five-step sagas until at least `trips` have been counted. */
function counted(failures: number, trips: number): Tally {
  const bare = { ...scenario, monitors: [], metrics: [tally] };
  const run = play(bare, `seed 1; set steps 5; set failures ${failures}`, 0);
  const count = () => run.world.metrics[0] as Tally;
  while (count().trips < trips) run.seek(run.time + 10 * SECOND);
  return count();
}

/** The tolerances are those of 50,000 trips, four standard deviations, widened for a smaller sample. */
const widened = (tolerance: number, { trips }: Tally) => tolerance * Math.sqrt(50_000 / trips);

test("five steps at 99%: 4.9% of trips fail, and 3.9% need compensation", () => {
  expect(outcomeProbabilities(0.99, 5).failed).toBeCloseTo(0.04901, 5);
  expect(outcomeProbabilities(0.99, 5).compensated).toBeCloseTo(0.03901, 5);
  const count = counted(1, 12_500);
  const { trips, failed, compensated, steps } = count;
  console.log(`of ${trips} trips ${failed} failed, ${compensated} compensated, in ${steps} steps`);
  expect(Math.abs(failed / trips - 0.04901)).toBeLessThan(widened(0.0039, count));
  expect(Math.abs(compensated / trips - 0.03901)).toBeLessThan(widened(0.0035, count));
  expect(Math.abs((1_000 * steps) / trips - 97.0348)).toBeLessThan(widened(10, count));
});

test("five steps at 90%: 31% of trips need compensation", () => {
  const count = counted(10, 4_000);
  console.log(`of ${count.trips} trips ${count.compensated} compensated`);
  expect(Math.abs(count.compensated / count.trips - 0.30951)).toBeLessThan(widened(0.0083, count));
});

test("the caption says what was counted", () => {
  expect(figureOf(play(scenario, "4-many-trips.txt", 2_000), "tally")).toMatchObject({
    title: "2,055 trips",
    rows: [{ cells: [{ text: "4.9%" }, { text: "3.7%" }] }, {}],
  });
});

test("a compensation that overtakes its step is shown in the table", () => {
  const cells = [{ text: "T1" }, { text: "C2", state: "open" }, { text: "C1" }];
  expect(figureOf(play(scenario, "7-overtaken.txt", 4), "sequence")).toMatchObject({
    rows: [{ cells }],
  });
});
