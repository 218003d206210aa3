import type { ChaosLevel } from "../../../worker/messages/index.ts";
import type { DesignHome } from "./sandbox.ts";

/**
 * A previous run that Undo can restore. A run is replaced when the user changes the scenario or a setting that requires
 * a restart.
 */
export interface ReplacedRun {
  /** A description of the change that replaced the run, such as `Servers: 3`. */
  readonly change: string;
  readonly script: string;
  /** Where the run's design is saved, if it has one. */
  readonly home?: DesignHome;
}

/** Holds the chaos mode level and the previous runs that Undo can restore. Neither is stored in the run's script. */
export interface InterventionsSlice {
  /** The level of chaos mode, where 0 is off. */
  readonly chaosLevel: ChaosLevel;
  /** The replaced runs, oldest first. */
  readonly replacedRuns: readonly ReplacedRun[];
}

export function initialInterventions(): InterventionsSlice {
  return { chaosLevel: 0, replacedRuns: [] };
}
