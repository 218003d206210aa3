import type { ChaosLevel } from "../../../worker/messages/index.ts";

/**
 * An earlier run that was replaced when the user changed the scenario or a setting that requires a restart. Undo
 * returns to it.
 */
export interface ReplacedRun {
  /** A description of the change that replaced the run, such as `Servers: 3`. */
  readonly change: string;
  readonly script: string;
}

/**
 * The state of the user's interventions that isn't stored in the run's script: chaos mode and the runs that Undo can
 * restore.
 */
export interface InterventionsSlice {
  /** The level of chaos mode, where 0 is off. */
  readonly chaosLevel: ChaosLevel;
  /** The replaced runs, oldest first. */
  readonly replacedRuns: readonly ReplacedRun[];
}

export function initialInterventions(): InterventionsSlice {
  return { chaosLevel: 0, replacedRuns: [] };
}
