import { listOf } from "../../../sim/text/plural.ts";

/**
 * Names the sides of a partition in a system with `nodeCount` nodes, as in “A and B from C.” If the last side is a long
 * list of all the other nodes, it's “everyone else,” because a picture may not draw some of them.
 */
export function describeSides(sides: readonly (readonly string[])[], nodeCount: number): string {
  const names = sides.map((side) => listOf(side));
  const isTheRest = sides.at(-1)!.length > 2 && sides.flat().length === nodeCount;
  return (isTheRest ? names.with(-1, "everyone else") : names).join(" from ");
}
