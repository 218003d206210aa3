/**
 * Tests that every unsuccessful operation reports whether it got a response, so that rejections and timeouts can be
 * told apart.
 */
import { expect, test } from "vitest";
import { SECOND, type LessonScenario } from "#sdk";
import { emptyScript } from "../sim/intervention.ts";
import { randomFaults } from "../sim/random-faults.ts";
import { Run } from "../sim/run.ts";

const END = 20 * SECOND;

/** The one exception: a client that sees its own lease expire gives up without sending a request. */
const OWN_DECISION = "the lease was over before the write";

const lessons = Object.values(
  import.meta.glob<LessonScenario>("./*/scenario.ts", { import: "scenario", eager: true }),
);

/** Returns the unsuccessful operations that don't report whether they got a response. */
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
