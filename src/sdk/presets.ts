/** A lesson's presets: what the buttons say stands in its `text.ts`, what they do in its code. */
import type { Preset, SetUp, FaultPreset } from "./teaching/preset.ts";
import { MILLISECOND, formatDuration } from "../sim/time.ts";
import type { World } from "../sim/world.ts";

/** What a preset's button says, and its key. */
type PresetText = Pick<Preset, "label" | "key" | "help">;

/**
 * Presets by their ids, in the order of `scripts`. A function gives the lines that act on the open run. A list of lines is a run of
 * its own, which takes its place.
 */
export function presetsOf<Id extends string>(
  texts: Readonly<Record<Id, PresetText>>,
  scripts: Readonly<Record<NoInfer<Id>, FaultPreset["script"] | SetUp["opens"]>>,
): readonly Preset[] {
  return Object.entries<FaultPreset["script"] | SetUp["opens"]>(scripts).map(([id, script]) => ({
    id,
    ...texts[id as Id],
    ...(typeof script === "function" ? { script } : { opens: script }),
  }));
}

/** A line of script exactly so many simulated ms from now. */
export function after({ time }: Pick<World, "time">, ms: number, line: string): string {
  return `at ${formatDuration(time + ms * MILLISECOND)} ${line}`;
}

/** A script about something that may not be there, such as a leader. Without it there are no lines. */
export function ifFound<T>(
  find: (world: World) => T | null,
  lines: (found: T, world: World) => readonly string[],
): FaultPreset["script"] {
  return (world) => {
    const found = find(world);
    return found === null ? [] : lines(found, world);
  };
}

/** The line that cuts these nodes off from all others. */
export function isolate({ nodes }: World, ...side: readonly string[]): string {
  const others = nodes.map(({ spec }) => spec.id).filter((id) => !side.includes(id));
  return `partition ${side.join(" ")} | ${others.join(" ")}`;
}
