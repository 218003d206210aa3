/**
 * Helpers for a lesson's presets, which are buttons that run a prepared script. The button text goes in the lesson's
 * `text.ts`, separate from the scripts.
 */
import type { Preset, SetupPreset, FaultPreset } from "./teaching/preset.ts";
import { MILLISECOND, formatDuration } from "../sim/time.ts";
import type { World } from "../sim/world.ts";

/** A preset's label, help text, and keyboard shortcut. */
type PresetText = Pick<Preset, "label" | "key" | "help">;

/**
 * Builds a lesson's preset buttons, one for each entry in `scripts`, in order. `texts` supplies each button's text. A
 * script can be a function, which returns lines to apply to the current run, or an array of lines, which starts a new
 * run.
 */
export function definePresets<Id extends string>(
  texts: Readonly<Record<Id, PresetText>>,
  scripts: Readonly<Record<NoInfer<Id>, FaultPreset["script"] | SetupPreset["opens"]>>,
): readonly Preset[] {
  return Object.entries<FaultPreset["script"] | SetupPreset["opens"]>(scripts).map(
    ([id, script]) => ({
      id,
      ...texts[id as Id],
      ...(typeof script === "function" ? { script } : { opens: script }),
    }),
  );
}

/** Returns a script line that schedules `line` exactly `ms` simulated milliseconds from now. */
export function afterMs({ time }: Pick<World, "time">, ms: number, line: string): string {
  return `at ${formatDuration(time + ms * MILLISECOND)} ${line}`;
}

/**
 * Creates a preset script that acts on something that may not exist, such as the current leader. `find` looks for it,
 * and `lines` builds the script. The script is empty if `find` returns null.
 */
export function ifFound<T>(
  find: (world: World) => T | null,
  lines: (found: T, world: World) => readonly string[],
): FaultPreset["script"] {
  return (world) => {
    const found = find(world);
    return found === null ? [] : lines(found, world);
  };
}

/** Returns the script line that partitions the given nodes from all the others. */
export function isolate({ nodes }: World, ...side: readonly string[]): string {
  const others = nodes.map(({ spec }) => spec.id).filter((id) => !side.includes(id));
  return `partition ${side.join(" ")} | ${others.join(" ")}`;
}
