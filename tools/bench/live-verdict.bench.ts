/**
 * Measures how much time the live linearizability check adds to each operation as the history grows. The goal is at
 * most 2 ms per operation in a run of 2,000 operations. It runs the CAP lesson with random faults, with and without the
 * check.
 */
import { randomFaults } from "../../src/sim/random-faults.ts";
import { emptyScript } from "../../src/sim/intervention.ts";
import { Run } from "../../src/sim/run.ts";
import type { LessonScenario } from "../../src/sdk/lesson-scenario.ts";
import { SECOND } from "../../src/sim/time.ts";
import { scenario } from "../../src/lessons/cap/scenario.ts";

const OPERATIONS = 2_000;
const WINDOW = 500;

const unchecked: LessonScenario = {
  ...scenario,
  monitors: scenario.monitors.filter((monitor) => monitor.id !== "linearizable"),
};

/**
 * Runs the scenario and times each batch of `WINDOW` operations, in wall ms. Also returns the run's end time, in
 * simulated µs.
 */
function windows(
  checked: LessonScenario,
  mode: string,
): { readonly ms: number[]; readonly until: number } {
  const until = 4_000 * SECOND;
  const script = {
    ...emptyScript("cap", 11),
    parameters: { mode },
    steps: randomFaults(checked, 11, until),
  };
  const run = new Run(checked, script);
  const ms: number[] = [];
  let start = performance.now();
  while (run.world.counters.returns < OPERATIONS) {
    run.advance(run.time + SECOND / 10);
    if (run.world.counters.returns < (ms.length + 1) * WINDOW) continue;
    ms.push(performance.now() - start);
    start = performance.now();
  }
  return { ms, until: run.time };
}

for (const mode of ["CP", "AP"]) {
  windows(scenario, mode);
  const [with_, without] = [windows(scenario, mode), windows(unchecked, mode)];
  const sum = (list: readonly number[]): number => list.reduce((a, b) => a + b, 0);
  const average = (sum(with_.ms) - sum(without.ms)) / OPERATIONS;
  const last = (with_.ms.at(-1)! - without.ms.at(-1)!) / WINDOW;
  console.log(
    `${mode}: ${OPERATIONS} operations in ${(with_.until / SECOND).toFixed(0)} simulated seconds under faults: ${sum(with_.ms).toFixed(0)} ms with the check, ${sum(without.ms).toFixed(0)} ms without (baseline)`,
  );
  console.log(
    `  the check costs ${(average * 1_000).toFixed(0)} µs per operation (last ${WINDOW}: ${(last * 1_000).toFixed(0)} µs); goal 2,000 µs`,
  );
}
