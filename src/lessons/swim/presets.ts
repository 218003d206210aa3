/** The scripts behind the lab's presets. */
import { later, definePresets, SECOND, type World } from "#sdk";
import { suspicionTimeout } from "../../protocols/swim/parameters.ts";
import { presetTexts } from "./text.ts";

/** This pause is long enough to cause a suspicion but short enough to refute it. */
const SHORT_PAUSE_SECONDS = 2.5;

/** Returns the member with this number, or the last one if the group is smaller. */
function member({ nodes }: World, number: number): string {
  return `n${Math.min(number, nodes.length)}`;
}

function pauseFor(world: World, seconds: number): readonly string[] {
  const id = member(world, 4);
  return [`pause ${id}`, `at ${later(world, seconds)} resume ${id}`];
}

export function shortPause(world: World): readonly string[] {
  return pauseFor(world, SHORT_PAUSE_SECONDS);
}

/** Returns a duration in seconds that comfortably outlasts the suspicion timeout. */
function longerThanSuspicion(world: World): number {
  return suspicionTimeout(world.settings, world.nodes.length) / SECOND + 5;
}

function names({ nodes }: World): readonly string[] {
  return nodes.map(({ spec }) => spec.id);
}

export const presets = definePresets(presetTexts, {
  "cut-one-link": () => ["cut n1-n2"],
  crash(world) {
    const id = member(world, 6);
    return [`${world.node(id).status === "crashed" ? "restart" : "crash"} ${id}`];
  },
  "short-pause": shortPause,
  "long-pause": (world) => pauseFor(world, longerThanSuspicion(world)),
  deaf(world) {
    const id = member(world, 5);
    return names(world).flatMap((name) => (name === id ? [] : [`cut ${name}>${id}`]));
  },
  halves(world) {
    const all = names(world);
    const half = Math.ceil(all.length / 2);
    return [
      `partition ${all.slice(0, half).join(" ")} | ${all.slice(half).join(" ")}`,
      `at ${later(world, longerThanSuspicion(world) + 5)} heal`,
    ];
  },
});
