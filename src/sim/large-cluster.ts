/**
 * The node count above which a scenario is a large cluster. A thousand nodes have a million link directions, too many
 * to list, so a large cluster must be fully connected and its links are looked up one at a time.
 */
export const LARGE_CLUSTER = 150;

export function isLargeCluster(nodes: readonly unknown[]): boolean {
  return nodes.length > LARGE_CLUSTER;
}
