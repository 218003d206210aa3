import type { Scenario, Variant } from "../sim/scenario.ts";
import type { Choices } from "../sim/variant.ts";
import type { ScenarioRecording } from "./recorded.ts";
import type { ScenarioTeaching } from "./teaching/scenario-teaching.ts";
import type { ScenarioView } from "./view/scenario-view.ts";

/**
 * The object that a lesson exports. It holds the scenario to simulate, plus the fields that say how to draw and teach
 * it. `scenarioAt` and `Run` preserve this type, so a `Run<LessonScenario>` still has the renderers and layout.
 */
export interface LessonScenario
  extends Scenario, ScenarioView, ScenarioTeaching, ScenarioRecording {
  readonly metrics: ScenarioView["metrics"];
  /** Like {@link Scenario.variant}, but may also change how the scenario is drawn and taught. */
  variant?(choices: Choices, seed: number): LessonVariant;
}

/**
 * The scenario fields that change with a lesson's settings. For example, a different cluster size changes the nodes.
 */
export type LessonVariant = Variant<LessonScenario>;
