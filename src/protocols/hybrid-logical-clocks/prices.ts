/** The prices that clients write, and the places that replace them in the child's story. */
import type { NodeId } from "#sdk";

/** How many automatic prices have a place. That covers each client’s first 300 requests. */
const NAMED = 900;
/** The places for the automatic prices, which start at $901. They repeat, although the prices don’t. */
const AUTOMATIC =
  "Lake Farm Beach Fair Pond Gym Barn Camp Hill Rink Cave Dock Mall Fort Yard Creek Woods Field".split(
    " ",
  );

export const PLACES: Readonly<Record<string, string>> = {
  $5: "Park",
  $800: "Zoo",
  $700: "Pool",
  ...Object.fromEntries(
    Array.from({ length: NAMED }, (_, i) => [`$${901 + i}`, AUTOMATIC[i % AUTOMATIC.length]!]),
  ),
};

/** Returns the price of an automatic write. Each write of c1, c2, and c3 has its own, so that a read identifies it. */
export const automaticPrice = (client: NodeId, op: number): string =>
  `$${900 + 3 * op + Number(client.slice(1))}`;

export const placeOf = (price: string): string => PLACES[price] ?? price;
