import type { World } from "../../sim/world.ts";

interface PresetInfo {
  readonly id: string;
  readonly label: string;
  readonly help: string;
  /** A one-letter keyboard shortcut. It must not be one that the app already uses. */
  readonly key?: string;
}

/** A preset that injects a fault based on the current state, such as forcing a split vote or isolating the leader. */
export interface FaultPreset extends PresetInfo {
  /**
   * Returns the script lines to apply immediately, without an `at TIME` prefix. Returns an empty list if the preset
   * doesn't apply in the current state.
   */
  script(world: World): readonly string[];
}

/** A preset that replaces the current run with a new one, such as the logs in Figure 7 of the Raft paper. */
export interface SetupPreset extends PresetInfo {
  /**
   * The script for the new run, without its `scenario` line: settings first, then timed interventions. Any setting that
   * it omits has the scenario's default. Add a line such as `seed 7` if the outcome depends on randomness.
   */
  readonly opens: readonly string[];
}

export type Preset = FaultPreset | SetupPreset;
