/**
 * Rendezvous hashing, or “highest random weight” (Thaler & Ravishankar 1998). Each pair of a node and a key has a
 * weight, and a key belongs to the node with the highest weight for it. There is no table or ring, so a lookup checks
 * every node. A new node takes the keys for which it has the highest weight. When a node leaves, each of its keys
 * moves to that key's runner-up.
 */

/** Returns a node's weight for a key. */
export type Weigh = (node: string, key: string) => number;

/**
 * Returns the node with the highest weight for `key`. Ties go to the node whose name sorts first.
 * @throws RangeError if there are no nodes.
 */
export function rendezvous(nodes: readonly string[], key: string, weigh: Weigh): string {
  let best: string | null = null;
  let bestWeight = 0;
  for (const node of nodes) {
    const weight = weigh(node, key);
    if (best === null || weight > bestWeight || (weight === bestWeight && node < best)) {
      best = node;
      bestWeight = weight;
    }
  }
  if (best === null) throw new RangeError("rendezvous hashing needs a node");
  return best;
}
