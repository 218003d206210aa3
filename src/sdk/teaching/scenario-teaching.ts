import type { LabGuide } from "./lab-guide.ts";
import type { Preset } from "./preset.ts";
import type { Counterexample } from "./search-record.ts";

/** The part of a scenario that guides a learner through its lab. */
export interface ScenarioTeaching {
  readonly presets: readonly Preset[];
  /** The lab's first screen and explanations. Every lesson has one; recordings don't. */
  readonly lab?: LabGuide;
  /** The counterexample that the search found with each rule off. Learners try to find shorter ones. */
  readonly counterexamples?: readonly Counterexample[];
}
