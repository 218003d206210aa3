/**
 * Tests that a lesson's live linearizability monitor, the history checker, and the stale read metric never contradict
 * each other under random faults and setting changes. NETSPLIT_SEEDS sets the number of seeds.
 */
import { expect, test } from "vitest";
import {
  between,
  drawAgain,
  historyOf,
  MILLISECOND,
  mix,
  operationsIn,
  pick,
  register,
  SECOND,
  type LessonScenario,
} from "#sdk";
import { seedCount } from "../../tools/vite/test-tiers.ts";
import { check } from "../checker/offline/check.ts";
import { emptyScript, type TimedIntervention } from "../sim/intervention.ts";
import { randomFaults } from "../sim/random-faults.ts";
import { Run } from "../sim/run.ts";

const SEEDS = seedCount(30);
const END = 20 * SECOND;

const lessons = import.meta.glob<LessonScenario>(
  "./{cap,consistency-models,quorum,raft-reads,raft-replication}/scenario.ts",
  { import: "scenario", eager: true },
);

/** Generates parameter and rule changes at random times. */
function changes(scenario: LessonScenario, seed: number): TimedIntervention[] {
  let draws = 0;
  const random = () => drawAgain(mix(seed), draws++);
  const parameters = scenario.parameters.filter(
    (parameter) => !parameter.atStart && parameter.id !== "workload",
  );
  const steps: TimedIntervention[] = [];
  for (let at = 0; at < END; at += between(random(), 0, 5 * SECOND) + MILLISECOND) {
    if (parameters.length > 0 && between(random(), 0, 3) > 0) {
      const parameter = pick(random(), parameters);
      const { value } = pick(random(), parameter.values);
      steps.push({ at, what: { type: "set", parameter: parameter.id, value } });
    } else {
      const rule = pick(random(), scenario.rules);
      steps.push({ at, what: { type: "rule", rule: rule.id, on: between(random(), 0, 1) === 1 } });
    }
  }
  return steps;
}

function faulty(scenario: LessonScenario, seed: number): Run {
  const steps = [...randomFaults(scenario, seed, END), ...changes(scenario, seed)].sort(
    (a, b) => a.at - b.at,
  );
  const run = new Run(scenario, { ...emptyScript(scenario.id, seed), steps });
  while (run.time < END)
    if (run.advance(END)?.type === "error") throw new Error(`seed ${seed}: a machine threw`);
  return run;
}

test.each(Object.entries(lessons))("%s: all checkers agree on each run", (_, scenario) => {
  const seen = { yes: 0, no: 0, unknown: 0 };
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = faulty(scenario, seed);
    const indexOf = (list: readonly { readonly id: string }[], id: string) =>
      list.findIndex((item) => item.id === id);
    const { verdict } = run.world.results[indexOf(run.scenario.monitors, "linearizable")]!;
    const operations = operationsIn(run.events(1, run.trace.last)).filter(
      ({ operation: { f } }) => f === "read" || f === "write",
    );
    const { answer } = check(historyOf(operations), { model: register });
    seen[answer]++;
    if (answer === "unknown" || verdict === "unknown") continue;
    expect(verdict, `seed ${seed}`).toBe(answer === "yes" ? "holds" : "violated");
    const stale = indexOf(run.scenario.metrics, "stale");
    const metricValues =
      run.scenario.metrics[stale]?.read(run.world.metrics[stale], run.world) ?? [];
    for (const { value } of metricValues)
      if (value !== null && value > 0)
        expect(answer, `seed ${seed}: ${value} stale reads`).toBe("no");
  }
  console.log(`${scenario.id}: ${JSON.stringify(seen)}`);
});
