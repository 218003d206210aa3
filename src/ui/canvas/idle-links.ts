/** Leaves out the links that a lesson's step (beat) doesn't need, so that a mesh doesn't become a tangle. */
import type { Layout } from "./layout.ts";
import type { LinkPath, PairState } from "./link-paths.ts";

/**
 * Returns the links to draw while only the directions in `busy`, such as `n1>n2`, carry messages. An idle link is left
 * out if it crosses a partition, or if a third node joins its ends with links that are busy or shorter. Nodes that can
 * reach each other therefore stay connected. A network with no more links than nodes, such as a ring, keeps them all.
 */
export function withoutIdleLinks(
  paths: readonly LinkPath[],
  states: ReadonlyMap<string, PairState>,
  busy: ReadonlySet<string>,
  { positions, circle }: Pick<Layout, "positions" | "circle">,
): readonly LinkPath[] {
  if (paths.length <= positions.size) return paths;
  const costOf = ({ pair: { a, b }, length }: LinkPath): number =>
    busy.has(`${a}>${b}`) || busy.has(`${b}>${a}`) ? 0 : length;
  const costs = new Map<string, number>();
  for (const path of paths) {
    const { key, a, b } = path.pair;
    if (!states.has(key)) costs.set(key, costOf(path)).set(`${b}-${a}`, costOf(path));
  }
  const kept = paths.filter((path) => {
    const { key, a, b } = path.pair;
    const cost = costOf(path);
    const state = states.get(key);
    if (state) return cost === 0 || !state.partitioned;
    return ![...positions.keys()].some((via) =>
      [a, b].every((end) => (costs.get(`${end}-${via}`) ?? cost) < cost),
    );
  });
  // A faint link may now be a node's only link, so it's drawn at full strength.
  return kept.length > positions.size || circle
    ? kept
    : kept.map((path) => ({ ...path, faint: false }));
}
