/** The lab's presets, as script lines that depend on the current state. */
import { afterMs, definePresets, type NodeId, type World } from "#sdk";
import { contextOrDisk, processesOf } from "../../protocols/lamport-clocks/selectors.ts";
import { presetTexts } from "./text.ts";

/** Returns the script line that makes a process create an update. */
export function triggerUpdate(id: NodeId): string {
  return `fire ${id} nextUpdate`;
}

/** Returns the running processes, with the highest clock first. */
export function byClock(world: World): readonly NodeId[] {
  return processesOf(world)
    .filter(({ status }) => status === "up")
    .toSorted((a, b) => (contextOrDisk(b).clock ?? 0) - (contextOrDisk(a).clock ?? 0))
    .map(({ spec }) => spec.id);
}

export const faultPresets = definePresets(presetTexts, {
  "at-once": (world) => byClock(world).slice(0, 2).map(triggerUpdate),
  answer(world) {
    const [first, , last] = byClock(world);
    return first && last ? [triggerUpdate(first), afterMs(world, 600, triggerUpdate(last))] : [];
  },
  "left-behind"(world) {
    const [first, second, last, ...others] = byClock(world);
    if (!first || !second || !last) return [];
    return [
      `partition ${last} | ${[first, second, ...others].join(" ")}`,
      triggerUpdate(first),
      afterMs(world, 1_000, triggerUpdate(second)),
      afterMs(world, 4_000, "heal"),
      afterMs(world, 6_500, triggerUpdate(last)),
    ];
  },
  "one-sleeps"(world) {
    const [first, , last] = byClock(world);
    return first && last ? [`crash ${last}`, triggerUpdate(first)] : [];
  },
  nap(world) {
    const [first] = byClock(world);
    return first
      ? [
          `crash ${first}`,
          afterMs(world, 200, `restart ${first}`),
          afterMs(world, 300, triggerUpdate(first)),
        ]
      : [];
  },
});
