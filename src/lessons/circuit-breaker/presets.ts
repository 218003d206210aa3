/** The lab's presets: several triggers for an overload, and a switch for all three defenses. */
import { later, definePresets, type World } from "#sdk";
import { BREAKER, JITTER, RETRY_BUDGET } from "../../protocols/circuit-breaker/state.ts";
import { presetTexts } from "./text.ts";

const DEFENSES = [BREAKER, JITTER, RETRY_BUDGET];

/** Runs the server at a quarter of its speed for the given number of seconds. */
export function slowFor(world: World, seconds: number): readonly string[] {
  return ["set speed 25%", `at ${later(world, seconds)} set speed 100%`];
}

/** Crashes the server and restarts it after the given number of seconds, which resets all connections. */
export function rebootIn(world: World, seconds: number): readonly string[] {
  return world.node("s1").status === "crashed"
    ? []
    : ["crash s1", `at ${later(world, seconds)} restart s1`];
}

/** Returns whether any link is losing messages. */
function isLossy({ network }: World): boolean {
  return [...network.directions()].some(
    ([from, to]) => network.link(from, to)!.conditions.loss > 0,
  );
}

/** Turns all three rules on or off. */
export function defenses(on: boolean): readonly string[] {
  return DEFENSES.map((rule) => `rule ${rule} ${on ? "on" : "off"}`);
}

export const faultPresets = definePresets(presetTexts, {
  slow: (world) => slowFor(world, 5),
  nap: (world) =>
    world.node("s1").status === "up" ? ["pause s1", `at ${later(world, 6)} resume s1`] : [],
  reboot: (world) => rebootIn(world, 1.5),
  rush: (world) => {
    const { load = "60%" } = world.settings.parameters;
    const before = load === "150%" ? "60%" : load;
    return ["set load 150%", `at ${later(world, 5)} set load ${before}`];
  },
  lossy: (world) =>
    isLossy(world) ? ["loss all 0%", "set load 60%"] : ["set load 30%", "loss all 20%"],
  defences: ({ settings }) => defenses(DEFENSES.every((rule) => settings.rules[rule] === false)),
});
