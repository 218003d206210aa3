import type { NodeId } from "../sim/behavior.ts";
import type { Position } from "../sdk/view/scenario-view.ts";
import type { Header } from "./recording.ts";

/** Between two clients of one side, as a share of the stage's height: room for a caption. */
const GAP = 0.24;

/** Servers on a ring, the first at the left; each client outside it, near the server that it asks. */
export function layoutOf({ nodes, clients }: Header): Record<NodeId, Position> {
  const turnOf = (node: NodeId) => nodes.indexOf(node) / nodes.length;
  // An odd ring is stretched to the same width on both sides. In a narrow triangle a partition's line would cross a healthy link.
  const rightmost = Math.max(...nodes.map((node) => reachAt(turnOf(node))));
  const width = clients.size === 0 ? 0.76 : 0.5;
  const placeAt = (turn: number): Position => ({
    x: nodes.length === 1 ? 0.5 : 0.5 + width * (reachAt(turn) / rightmost - 0.5),
    y: 0.5 - 0.36 * Math.sin(2 * Math.PI * turn),
  });
  const wishes = [...clients].map(([client, asked]) => ({
    client,
    // One that asks several stands between two servers.
    ...placeAt(asked.length === 1 ? turnOf(asked[0]!) : 1 - 0.5 / nodes.length),
  }));
  const side = (x: number, own: typeof wishes) => {
    const sorted = own.toSorted((a, b) => a.y - b.y);
    return spread(sorted.map(({ y }) => y)).map((y, i) => [sorted[i]!.client, { x, y }]);
  };
  const [left, right] = [wishes.filter(({ x }) => x <= 0.51), wishes.filter(({ x }) => x > 0.51)];
  return Object.fromEntries([
    ...nodes.map((node) => [node, placeAt(turnOf(node))]),
    ...side(0.04, left),
    ...side(0.96, right),
  ]) as Record<NodeId, Position>;
}

/** How far to the right a place on a ring is, from 0 to 1. */
const reachAt = (turn: number) => (1 - Math.cos(2 * Math.PI * turn)) / 2;

/** Moves ascending heights apart, around where they were, and keeps them between 0.1 and 0.9. */
function spread(heights: readonly number[]): number[] {
  const gap = Math.min(GAP, 0.8 / heights.length);
  let last = -Infinity;
  const pushed = heights.map((y) => (last = Math.max(y, last + gap)));
  const back = pushed.reduce((sum, y, i) => sum + y - heights[i]!, 0) / heights.length;
  return pushed.map((y, i) =>
    Math.min(Math.max(y - back, 0.1 + i * gap), 0.9 - (heights.length - 1 - i) * gap),
  );
}
