/** Of whatever did not work its client says whether anybody has answered: else “refused” and “no answer” look alike. */
import { expect, test } from "vitest";
import { SECOND, type LessonScenario } from "#sdk";
import { emptyScript } from "../sim/intervention.ts";
import { randomFaults } from "../sim/random-faults.ts";
import { Run } from "../sim/run.ts";

const END = 20 * SECOND;

/** A client that sees by its own clock that there is no time left gives up before anything is refused. */
const OWN_DECISION = "the lease was over before the write";

const lessons = Object.values(
  import.meta.glob<LessonScenario>("./*/scenario.ts", { import: "scenario", eager: true }),
);

/** What clients say of operations that were not done, where that leaves open whether anybody has answered. */
function unclear(scenario: LessonScenario, seed: number) {
  const steps = randomFaults(scenario, seed, END);
  const run = new Run(scenario, { ...emptyScript(scenario.id, seed), steps });
  while (run.time < END) run.advance(END);
  return run.events(1, run.trace.last).flatMap((event) => {
    if (event.type !== "return" || event.data.outcome === "ok") return [];
    const { answered, reason } = event.data.data ?? {};
    return typeof answered === "boolean" || reason === OWN_DECISION ? [] : [event.data];
  });
}

test.each(lessons.map((scenario) => [scenario.id, scenario] as const))("%s", (_, scenario) => {
  expect([1, 2, 3, 4].flatMap((seed) => unclear(scenario, seed))).toEqual([]);
});
