/** Translates gestures on the canvas into script commands, such as `cut n1>n2`. */
import type { NetworkFrame } from "../../worker/messages/frame.ts";
import type { CutTarget } from "./cut-target.ts";
import type { Box, Point } from "./geometry.ts";
import { isCut, MANY_LINKS, scriptName, type LinkPath, type PairState } from "./link-paths.ts";
import type { Plan } from "./plan.ts";
import { crossedBy, splitBy } from "./stroke.ts";

/**
 * Returns the command that cuts a working link or heals a cut one. The command can apply to one direction or both. If
 * `overTcp` is set, it stalls the link instead of cutting it.
 */
export function cutOrHeal(
  { path, way }: CutTarget,
  state: PairState | undefined,
  overTcp = false,
): string {
  const cut = overTcp ? "stall" : "cut";
  const { pair } = path;
  if (way === "both") return `${isCut(pair, state) ? "heal" : cut} ${scriptName(pair)}`;
  const there = way === "there";
  const dead = (there ? state?.cutThere : state?.cutBack) ?? false;
  return `${dead ? "heal" : cut} ${there ? `${pair.a}>${pair.b}` : `${pair.b}>${pair.a}`}`;
}

/**
 * Returns the links that the user's drawn line crosses, except those that are already cut. Links that are hidden to
 * reduce clutter are ignored.
 */
export function linksToCut(stroke: readonly Point[], plan: Plan): LinkPath[] {
  const { listed } = plan.paths;
  const all = listed.length === 0 || listed.length > MANY_LINKS ? plan.shown : listed;
  return crossedBy(stroke, all).filter(({ pair }) => !isCut(pair, plan.states.get(pair.key)));
}

/**
 * Returns the command that partitions the network along the user's drawn line, or null if all nodes are on one side. To
 * subdivide an existing partition instead of replacing it, pass its groups as `within`.
 */
export function partitionLine(
  stroke: readonly Point[],
  plan: Plan,
  box: Box,
  within: NetworkFrame["partition"],
  overTcp = false,
): string | null {
  const split = splitBy(stroke, [...plan.layout.positions.values()], box);
  return split && splitLine(split, within, overTcp);
}

/** Returns the command that separates the two sides of a drawn line, within each of the groups in `within` if given. */
export function splitLine(
  split: readonly [readonly string[], readonly string[]],
  within: NetworkFrame["partition"],
  overTcp: boolean,
): string {
  const [one] = split;
  const groups: readonly (readonly string[])[] = within
    ? within
        .flatMap((group) => [
          group.filter((id) => one.includes(id)),
          group.filter((id) => !one.includes(id)),
        ])
        .filter((group) => group.length > 0)
    : split;
  return `${overTcp ? "stall" : "partition"} ${groups.map((group) => group.join(" ")).join(" | ")}`;
}
