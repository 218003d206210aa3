import type { ChaosLevel } from "../../../worker/messages/index.ts";

/** A run that a change of scenario or of a start-time setting replaced. Undo returns to it. */
export interface ReplacedRun {
  /** The change that replaced it. */
  readonly change: string;
  readonly script: string;
}

/** The user's interventions that the run's own script doesn't record. */
export interface InterventionsSlice {
  /** The level of chaos mode, where 0 is off. */
  readonly chaosLevel: ChaosLevel;
  /** The replaced runs, oldest first. */
  readonly replacedRuns: readonly ReplacedRun[];
}

export function initialInterventions(): InterventionsSlice {
  return { chaosLevel: 0, replacedRuns: [] };
}
