/** Compares simulated chains of steps with the formula and with the numbers that the lesson quotes. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { drawAgain } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { play } from "../testing/play.ts";
import { tally, type Tally } from "../../protocols/agents/metrics.ts";
import { scenario } from "./scenario.ts";
import { qualityProbabilities, qualityOf, takeStep } from "../../protocols/agents/steps.ts";

function worldAfter(name: string) {
  const text = readFileSync(new URL(`runs/${name}.txt`, import.meta.url), "utf8");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(run.script.until!);
  return run.world;
}

const JOBS = 50_000;

// Simulating this many jobs would take a minute, so these tests call the agent's step function directly.
test.each([
  { steps: 20, detection: 0, expected: 0.358486, tolerance: 0.0086 },
  { steps: 20, detection: 1, expected: 0.95117, tolerance: 0.0039 },
  { steps: 5, detection: 0, expected: 0.773781, tolerance: 0.0075 },
])("$steps steps, detection $detection", ({ steps, detection, expected, tolerance }) => {
  const work = { steps, detection, accuracy: 0.95 };
  expect(qualityProbabilities(work).right).toBeCloseTo(expected, 5);
  let right = 0;
  for (let job = 0; job < JOBS; job++) {
    const results = Array.from({ length: steps }, (_, i) => takeStep(work, drawAgain(job, i)));
    if (qualityOf(results) === "right") right++;
  }
  expect(Math.abs(right / JOBS - expected)).toBeLessThan(tolerance);
});

test.each([
  { run: "6-unchecked", right: 177, failed: 0 },
  { run: "7-checked", right: 476, failed: 24 },
  { run: "7-half-checked", right: 309, failed: 6 },
])("$run agrees with its caption and with the formula", ({ run, right, failed }) => {
  const count = worldAfter(run).metrics[scenario.metrics.indexOf(tally)] as Tally;
  expect(count).toMatchObject({ jobs: 500, right, failed });
  const p = qualityProbabilities(count).right;
  expect(Math.abs(right / 500 - p)).toBeLessThan(3 * Math.sqrt((p * (1 - p)) / 500));
});

test("each step changes a metric's state, so that the page redraws the steps", () => {
  const [before, after] = [2.3, 2.4].map((time) => play(scenario, "6-one-mistake.txt", time));
  expect(after!.world.metrics).not.toEqual(before!.world.metrics);
});
