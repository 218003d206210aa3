/** The prices that clients write, and the places that replace them in the child's story. */
import type { NodeId } from "#sdk";

/** The places for the automatic prices, which start at $901. */
const AUTOMATIC =
  "Lake Farm Beach Fair Pond Gym Barn Camp Hill Rink Cave Dock Mall Fort Yard Creek Woods Field".split(
    " ",
  );

export const PLACES: Readonly<Record<string, string>> = {
  $5: "Park",
  $800: "Zoo",
  $700: "Pool",
  ...Object.fromEntries(AUTOMATIC.map((place, i) => [`$${901 + i}`, place])),
};

/** Returns the price of an automatic write. The clients c1, c2, and c3 each cycle through their own prices. */
export const automaticPrice = (client: NodeId, op: number): string =>
  `$${900 + ((3 * op) % AUTOMATIC.length) + Number(client.slice(1))}`;

export const placeOf = (price: string): string => PLACES[price] ?? price;
