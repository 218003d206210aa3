/**
 * Consistent hashing with bounded loads (Mirrokni, Thorup & Zadimoghaddam 2016). With K keys on N nodes, no node gets
 * more than ⌈c·K/N⌉ keys. If a key's node is full, the key moves clockwise to the first node with room. With c = 1 +
 * ε, adding or removing one node or key moves O(1/ε²) times as many keys as on a plain ring.
 *
 * Keys are placed in the given order, so any node that knows the ring and the ordered keys computes the same
 * placement.
 */
import { clockwiseFrom, type HashRing } from "./hash-ring.ts";

/** Returns the maximum number of keys per node, ⌈c·K/N⌉, where c is `factor`. */
export function boundedCapacity(factor: number, keys: number, nodes: number): number {
  // The epsilon absorbs floating-point error: 1.1 × 50 evaluates to slightly more than 55.
  return Math.ceil((factor * keys) / nodes - 1e-9);
}

/**
 * Returns the owner of each key, given the keys' positions on the ring.
 * @param capacity - The maximum number of keys per node.
 * @throws RangeError if the keys exceed the nodes' total capacity.
 */
export function boundedOwners(
  ring: HashRing,
  positions: readonly number[],
  capacity: number,
): readonly string[] {
  const loads = new Map<string, number>();
  return positions.map((at) => {
    for (const node of clockwiseFrom(ring, at)) {
      const load = loads.get(node) ?? 0;
      if (load >= capacity) continue;
      loads.set(node, load + 1);
      return node;
    }
    throw new RangeError("there are more keys than the nodes can hold");
  });
}
