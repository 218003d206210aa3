import type { World } from "../../sim/world.ts";

interface PresetInfo {
  readonly id: string;
  readonly label: string;
  readonly help: string;
  /** One letter, where the page's own keys leave it free. */
  readonly key?: string;
}

/** A trouble behind one key or button, computed from the moment: provoke a split vote, isolate the leader. */
export interface FaultPreset extends PresetInfo {
  /** The lines that do it now, as in a script without `at`; empty when it makes no sense at this moment. */
  script(world: World): readonly string[];
}

/** A run of its own behind one key or button, which takes the place of the one that is open: the logs of Figure 7. */
export interface SetUp extends PresetInfo {
  /**
   * Its script but for the first line: settings, then what happens `at` which time. It starts from the scenario's own
   * settings; a line `seed 7` is for what depends on chance.
   */
  readonly opens: readonly string[];
}

export type Preset = FaultPreset | SetUp;
