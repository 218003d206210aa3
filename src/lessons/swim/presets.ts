/** What goes wrong with single members of the ring, as lines of script from now on. */
import { later, definePresets, SECOND, type World } from "#sdk";
import { suspicionTimeout } from "../../protocols/swim/parameters.ts";
import { presetTexts } from "./text.ts";

/** Long enough to be missed, short enough to refute. */
const SHORT_PAUSE_SECONDS = 2.5;

export function shortPause(world: World): readonly string[] {
  return ["pause n4", `at ${later(world, SHORT_PAUSE_SECONDS)} resume n4`];
}

/** In seconds: a suspicion that began at once would be over, and some seconds more. */
function longerThanSuspicion(world: World): number {
  return suspicionTimeout(world.settings, world.nodes.length) / SECOND + 5;
}

function names({ nodes }: World): readonly string[] {
  return nodes.map(({ spec }) => spec.id);
}

export const presets = definePresets(presetTexts, {
  "cut-one-link": () => ["cut n1-n2"],
  crash: (world) => [world.node("n6").status === "crashed" ? "restart n6" : "crash n6"],
  "short-pause": shortPause,
  "long-pause": (world) => ["pause n4", `at ${later(world, longerThanSuspicion(world))} resume n4`],
  deaf: (world) => names(world).flatMap((name) => (name === "n5" ? [] : [`cut ${name}>n5`])),
  halves(world) {
    const all = names(world);
    const half = all.length / 2;
    return [
      `partition ${all.slice(0, half).join(" ")} | ${all.slice(half).join(" ")}`,
      `at ${later(world, longerThanSuspicion(world) + 5)} heal`,
    ];
  },
});
