import type { LabGuide } from "./lab-guide.ts";
import type { Preset } from "./preset.ts";
import type { Counterexample } from "./search-record.ts";

/** The part of a scenario that guides a learner through its lab. */
export interface ScenarioTeaching {
  readonly presets: readonly Preset[];
  /** The lab's first screen and explanations. Every lesson has one; recordings don't. */
  readonly lab?: LabGuide;
  /**
   * For each protocol rule, a run that violates an invariant when that rule is turned off. An automated search found
   * these runs, and learners try to find shorter ones.
   */
  readonly counterexamples?: readonly Counterexample[];
}
