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
  /** Returns the script lines to apply now, without `at`. Returns none if the preset doesn't apply in this state. */
  script(world: World): readonly string[];
}

/** A preset that replaces the current run with a new one, such as the logs in Figure 7 of the Raft paper. */
export interface SetupPreset extends PresetInfo {
  /**
   * The script without its `scenario` line: settings first, then timed interventions. It starts from the scenario's
   * default settings. Add a line such as `seed 7` if the outcome depends on randomness.
   */
  readonly opens: readonly string[];
}

export type Preset = FaultPreset | SetupPreset;
