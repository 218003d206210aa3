import type { Scenario, Variant } from "../sim/scenario.ts";
import type { Choices } from "../sim/variant.ts";
import type { ScenarioRecording } from "./recorded.ts";
import type { ScenarioTeaching } from "./teaching/scenario-teaching.ts";
import type { ScenarioView } from "./view/scenario-view.ts";

/**
 * What a lesson exports: a scenario to simulate, plus how to draw it and teach it, in one flat object. `scenarioAt` and
 * `Run` preserve this type, so the renderers and layout are still available from a `Run<LessonScenario>`.
 */
export interface LessonScenario
  extends Scenario, ScenarioView, ScenarioTeaching, ScenarioRecording {
  readonly metrics: ScenarioView["metrics"];
  /** Like {@link Scenario.variant}, but may also change how the scenario is drawn and taught. */
  variant?(choices: Choices, seed: number): LessonVariant;
}

/**
 * The fields of a lesson's scenario that are overridden for a particular choice of settings, such as the nodes for a
 * different cluster size.
 */
export type LessonVariant = Variant<LessonScenario>;
