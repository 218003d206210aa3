/**
 * A thousand nodes have a million directions between them: too many to list. A scenario with more nodes than this links
 * everyone with everyone, both ways, and links are asked for one at a time.
 */
export const LARGE_CLUSTER = 150;

export function isLargeCluster(nodes: readonly unknown[]): boolean {
  return nodes.length > LARGE_CLUSTER;
}
