import { streamOf } from "../../sim/random.ts";
import type { Script } from "../../sim/intervention.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import { Rng } from "../../search/rng.ts";
import { drawParameters } from "../../search/draw-parameters.ts";

/** One of the searches that the fuzzer runs. */
export interface Attempt {
  readonly scenario: LessonScenario;
  /** The lesson's parameters at the start of the run. If the lesson has any, at least one differs from its default. */
  readonly parameters: Script["parameters"];
  /** The search's random seed. */
  readonly seed: number;
}

/** The maximum number of tries to pick random parameters that differ from the defaults. */
const MAX_DRAWS = 20;

/** Cycles through the lessons forever, with new parameters each time. The same seed gives the same sequence. */
export function* generateAttempts(
  scenarios: readonly LessonScenario[],
  seed: number,
): Generator<Attempt, never> {
  for (let round = 1; ; round++) {
    for (const scenario of scenarios) {
      const rng = new Rng(streamOf(seed, `${scenario.id} ${round}`) >>> 0);
      yield { scenario, parameters: drawNonDefaults(scenario, rng), seed: rng.draw() };
    }
  }
}

function drawNonDefaults(scenario: LessonScenario, rng: Rng): Script["parameters"] {
  for (let i = 0; i < MAX_DRAWS; i++) {
    const parameters = drawParameters(scenario, { parameters: {}, rules: {} }, rng);
    if (Object.keys(parameters).length > 0) return parameters;
  }
  return {};
}
