/**
 * One run has one truth: what a lesson's live monitor says of linearizability, what the judge of whole histories says, and
 * the count of stale reads never contradict each other, whatever breaks and whichever setting is changed on the way.
 * NETSPLIT_SEEDS changes the number of seeds.
 */
import { expect, test } from "vitest";
import { seedCount } from "../../build/test-tiers.ts";
import { judge } from "../judge/check.ts";
import { historyOf } from "../judge/formats/client-operations.ts";
import { operationsIn } from "../judge/run-operations.ts";
import { register } from "../judge/models/register.ts";
import { between, drawAgain, mix, pick } from "../kernel/chance.ts";
import { emptyScript, type TimedIntervention } from "../kernel/intervention.ts";
import { randomFaults } from "../kernel/random-faults.ts";
import { Run } from "../kernel/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { MILLISECOND, SECOND } from "../kernel/time.ts";

const SEEDS = seedCount(30);
const END = 20 * SECOND;

const lessons = import.meta.glob<LessonScenario>(
  "./{cap,consistency-models,quorum,raft-reads,raft-replication}/scenario.ts",
  { import: "scenario", eager: true },
);

/** Knobs and rules that change at any moment. */
function changes(scenario: LessonScenario, seed: number): TimedIntervention[] {
  let draws = 0;
  const luck = () => drawAgain(mix(seed), draws++);
  const knobs = scenario.knobs.filter((knob) => !knob.atStart && knob.id !== "workload");
  const steps: TimedIntervention[] = [];
  for (let at = 0; at < END; at += between(luck(), 0, 5 * SECOND) + MILLISECOND) {
    if (knobs.length > 0 && between(luck(), 0, 3) > 0) {
      const knob = pick(luck(), knobs);
      const { value } = pick(luck(), knob.values);
      steps.push({ at, what: { do: "set", knob: knob.id, value } });
    } else {
      const rule = pick(luck(), scenario.rules);
      steps.push({ at, what: { do: "rule", rule: rule.id, on: between(luck(), 0, 1) === 1 } });
    }
  }
  return steps;
}

function troubled(scenario: LessonScenario, seed: number): Run {
  const steps = [...randomFaults(scenario, seed, END), ...changes(scenario, seed)].sort(
    (a, b) => a.at - b.at,
  );
  const run = new Run(scenario, { ...emptyScript(scenario.id, seed), steps });
  while (run.time < END)
    if (run.advance(END)?.kind === "fault") throw new Error(`seed ${seed}: a machine threw`);
  return run;
}

test.each(Object.entries(lessons))("%s: all judges of a run agree", (_, scenario) => {
  const seen = { yes: 0, no: 0, unknown: 0 };
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = troubled(scenario, seed);
    const place = (list: readonly { readonly id: string }[], id: string) =>
      list.findIndex((each) => each.id === id);
    const { verdict } = run.world.findings[place(run.scenario.monitors, "linearizable")]!;
    const operations = operationsIn(run.events(1, run.trace.last)).filter(
      ({ operation: { f } }) => f === "read" || f === "write",
    );
    const { answer } = judge(historyOf(operations), { model: register });
    seen[answer]++;
    if (answer === "unknown" || verdict === "unknown") continue;
    expect(verdict, `seed ${seed}`).toBe(answer === "yes" ? "holds" : "violated");
    const stale = place(run.scenario.meters, "stale");
    const readings = run.scenario.meters[stale]?.read(run.world.meters[stale], run.world) ?? [];
    for (const { value } of readings)
      if (value !== null && value > 0)
        expect(answer, `seed ${seed}: ${value} stale reads`).toBe("no");
  }
  console.log(`${scenario.id}: ${JSON.stringify(seen)}`);
});
