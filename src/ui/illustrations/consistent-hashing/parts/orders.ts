/** The rules of the puzzle about a hot key. */
import type { Rush } from "../../../../protocols/consistent-hashing/rush.ts";

export type Upgrade = "hats" | "copy";

export const BUDGET = 3;
/** The most orders that one server can handle. */
export const LIMIT = 12;
/** The number of orders for pizza. Every other recipe gets one. */
export const PIZZAS = 20;

/** Returns where each order goes after these upgrades. The pizza's orders take turns among its copies. */
export function ordersAfter({ rings }: Rush, upgrades: readonly Upgrade[]) {
  const hats = upgrades.filter((upgrade) => upgrade === "hats").length;
  const copies = 1 + upgrades.length - hats;
  const { virtual, recipes } = rings[hats]!;
  const loads = [0, 0, 0, 0];
  const orders = recipes.flatMap(({ emblem, servers }) =>
    Array.from({ length: emblem === "pizza" ? PIZZAS : 1 }, (_, i) => {
      const server = servers[i % copies]!;
      return { id: `${emblem} ${i}`, emblem, server, place: loads[server]!++ };
    }),
  );
  return { virtual, copies, orders, loads, isSolved: Math.max(...loads) <= LIMIT };
}
