/** Picks a readable subset of a large cluster's nodes for tables and diagrams. */
import { isLargeCluster } from "../../worker/messages/manifest.ts";

/**
 * Returns a sample of a large cluster's nodes, limited to `most` nodes. For a smaller cluster, returns all nodes.
 *
 * @param chosen the ID of a node that must be included, or null.
 */
export function sampleNodes<T extends { readonly id: string }>(
  all: readonly T[],
  most: number,
  chosen: string | null,
): readonly T[] {
  if (!isLargeCluster(all)) return all;
  const first = all.slice(0, most);
  const one = all.find(({ id }) => id === chosen);
  return one && !first.includes(one) ? [one, ...first.slice(0, -1)] : first;
}
