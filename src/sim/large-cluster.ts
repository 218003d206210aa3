/**
 * A scenario with more nodes than this counts as a large cluster. A thousand nodes have a million one-way links, which
 * is too many to list. A large cluster must therefore be fully connected, and its links are looked up one at a time.
 */
export const LARGE_CLUSTER = 150;

export function isLargeCluster(nodes: readonly unknown[]): boolean {
  return nodes.length > LARGE_CLUSTER;
}
