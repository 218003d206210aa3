/** Builds the presets' script lines for the current state of the run. */
import { later, nodeSelectors, type World } from "#sdk";
import { MINER } from "../../protocols/nakamoto/selectors.ts";

/** Two miners that are far enough apart for each to find its block before the other's arrives. */
const RIVAL_MINERS = ["m1", "m3"] as const;

/** Makes two miners find a block at the same time. */
export function simultaneousBlocks(world: World): readonly string[] {
  return RIVAL_MINERS.every(
    (id) => world.node(id).stateName === "mining" && world.node(id).status === "up",
  )
    ? RIVAL_MINERS.map((id) => `fire ${id} mining`)
    : [];
}

/** Returns whether any link is cut. */
export function isCut({ network }: World): boolean {
  return [...network.directions()].some(([from, to]) => network.link(from, to)!.cut);
}

const minersIn = nodeSelectors(MINER).names;

/** Separates the attacker and the first and last miners from the rest. Of five miners, those two have 40% of the power. */
export function split(world: World): string {
  const miners = minersIn(world);
  return `partition mallory ${miners[0]} ${miners.at(-1)} | ${miners.slice(1, -1).join(" ")} shop`;
}

/** Leaves the shop with the attacker and the two weakest miners. Of five miners, those two have 25% of the power. */
export function eclipse(world: World): string {
  const miners = minersIn(world);
  return `partition ${miners.slice(0, -2).join(" ")} | ${miners.slice(-2).join(" ")} shop mallory`;
}

/** Runs `line` now, and heals the network after `seconds`. */
export function healAfter(world: World, line: string, seconds: number): readonly string[] {
  return [line, `at ${later(world, seconds)} heal`];
}
