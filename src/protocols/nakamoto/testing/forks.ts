import type { World } from "#sdk";
import { branches } from "../chain.ts";
import { honestChains } from "../selectors.ts";

/** Returns the depth of the deepest fork between two honest peers. */
export function deepestFork(world: World): number {
  const chains = honestChains(world).map(({ chain }) => chain);
  const depths = chains.flatMap((one) =>
    chains.map((other) => {
      const { a, b } = branches(one, other);
      return Math.min(a.length, b.length);
    }),
  );
  return Math.max(0, ...depths);
}
