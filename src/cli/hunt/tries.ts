import { streamOf } from "../../kernel/chance.ts";
import type { Script } from "../../kernel/intervention.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import { Dice } from "../../search/dice.ts";
import { drawKnobs } from "../../search/draw-knobs.ts";

/** One search of a hunt. */
export interface Try {
  readonly scenario: LessonScenario;
  /** How the lesson's knobs are turned at the start: at least one off its default, where the lesson has any. */
  readonly knobs: Script["knobs"];
  /** The search's own chance. */
  readonly seed: number;
}

/** So often knobs are drawn again that all stand at their defaults. */
const DRAWS = 20;

/** Every lesson in turn, without end, each time with other settings. The same seed gives the same tries. */
export function* triesOf(
  scenarios: readonly LessonScenario[],
  seed: number,
): Generator<Try, never> {
  for (let round = 1; ; round++) {
    for (const scenario of scenarios) {
      const dice = new Dice(streamOf(seed, `${scenario.id} ${round}`) >>> 0);
      yield { scenario, knobs: offDefaults(scenario, dice), seed: dice.draw() };
    }
  }
}

function offDefaults(scenario: LessonScenario, dice: Dice): Script["knobs"] {
  for (let i = 0; i < DRAWS; i++) {
    const knobs = drawKnobs(scenario, { knobs: {}, rules: {} }, dice);
    if (Object.keys(knobs).length > 0) return knobs;
  }
  return {};
}
