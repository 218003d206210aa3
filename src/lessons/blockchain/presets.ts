/** What goes wrong with a chain, as lines of script for the present world. */
import { later, nodeSelectors, type World } from "#sdk";
import { MINER } from "../../protocols/nakamoto/selectors.ts";

/** Two honest miners that no third one joins, and so many hops apart that both blocks are found before either is heard of. */
const RIVAL_MINERS = ["m1", "m3"] as const;

/** Two miners find a block in the same instant. */
export function simultaneousBlocks(world: World): readonly string[] {
  return RIVAL_MINERS.every(
    (id) => world.node(id).stateName === "mining" && world.node(id).status === "up",
  )
    ? RIVAL_MINERS.map((id) => `fire ${id} mining`)
    : [];
}

/** Whether some direction is cut. */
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

/** For so long, then everybody hears everybody. */
export function healAfter(world: World, line: string, seconds: number): readonly string[] {
  return [line, `at ${later(world, seconds)} heal`];
}
