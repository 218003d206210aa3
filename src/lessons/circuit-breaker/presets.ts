/** What sets off an overload, one key each, and the switch of all defences. */
import { later, definePresets, type World } from "#sdk";
import { BREAKER, JITTER, RETRY_BUDGET } from "../../protocols/circuit-breaker/state.ts";
import { presetTexts } from "./text.ts";

const DEFENCES = [BREAKER, JITTER, RETRY_BUDGET];

/** The server works at a quarter of its speed for so many seconds. */
export function slowFor(world: World, seconds: number): readonly string[] {
  return ["set speed 25%", `at ${later(world, seconds)} set speed 100%`];
}

/** The server crashes and is back after so many seconds; all connections are reset. */
export function rebootIn(world: World, seconds: number): readonly string[] {
  return world.node("s1").status === "crashed"
    ? []
    : ["crash s1", `at ${later(world, seconds)} restart s1`];
}

/** Whether messages get lost on some link. */
function isLossy({ network }: World): boolean {
  return [...network.directions()].some(
    ([from, to]) => network.link(from, to)!.conditions.loss > 0,
  );
}

/** All three rules, on or off. */
export function defences(on: boolean): readonly string[] {
  return DEFENCES.map((rule) => `rule ${rule} ${on ? "on" : "off"}`);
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
  defences: ({ settings }) => defences(DEFENCES.every((rule) => settings.rules[rule] === false)),
});
