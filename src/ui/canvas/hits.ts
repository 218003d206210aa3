/** Hit testing: finds the node, message, or link under the pointer. */
import { distance, distanceToBox, grow, type Box, type Point } from "./geometry.ts";
import type { Layout, NodePosition } from "./layout.ts";
import { distanceToPath, type LinkPath } from "./link-paths.ts";
import type { Target } from "./scene.ts";

/** The center of a message that is in flight or fading out. */
export interface HitPoint extends Point {
  readonly id: number;
  /** The pill that the message is drawn as, if it has one. */
  readonly pill?: Box;
}

/** Hit-test tolerances, in pixels. A finger needs more than a mouse. */
export interface HitTolerance {
  readonly hitPoint: number;
  readonly node: number;
  readonly link: number;
}

export const MOUSE: HitTolerance = { hitPoint: 11, node: 3, link: 8 };
export const FINGER: HitTolerance = { hitPoint: 20, node: 10, link: 17 };

/** Returns the message nearest to a point, if one is within `reach` pixels. */
export function nearestHitPoint(
  p: Point,
  hitPoints: readonly HitPoint[],
  reach: number,
): HitPoint | undefined {
  let best: HitPoint | undefined;
  let min = reach;
  for (const hitPoint of hitPoints) {
    const away = distance(p, hitPoint);
    if (away < min) [best, min] = [hitPoint, away];
  }
  return best ?? hitPoints.find(({ pill }) => pill && distanceToBox(p, pill) === 0);
}

/** Returns the node nearest to a point, if the point is within `reach` pixels of its body. */
export function nearestNode(p: Point, layout: Layout, reach: number): NodePosition | undefined {
  let best: NodePosition | undefined;
  let min = reach;
  for (const position of layout.positions.values()) {
    const away = distanceToBox(p, position.box);
    if (away <= min) [best, min] = [position, away];
  }
  return best;
}

/** Returns the link nearest to a point. If two links overlap there, it returns the shorter one. */
export function nearestPath(
  p: Point,
  paths: Iterable<LinkPath>,
  reach: number,
): LinkPath | undefined {
  let best: LinkPath | undefined;
  let min = reach;
  for (const path of paths) {
    const away = distanceToPath(p, path);
    const isTie = best !== undefined && Math.abs(away - min) < 1;
    if (isTie ? path.length < best!.length : away <= min) [best, min] = [path, away];
  }
  return best;
}

/**
 * Returns the item at a point. If several match, the order of priority is: the inside of a node, a message, and then the
 * nearer of a node and a link.
 */
export function hit(
  p: Point,
  things: {
    readonly layout: Layout;
    readonly hitPoints: readonly HitPoint[];
    readonly paths: Iterable<LinkPath>;
  },
  reach: HitTolerance,
): Target | null {
  const node = nearestNode(p, things.layout, reach.node);
  if (node && distanceToBox(p, grow(node.box, -node.r * 0.2)) === 0)
    return { type: "node", id: node.id };
  const hitPoint = nearestHitPoint(p, things.hitPoints, reach.hitPoint);
  if (hitPoint) return { type: "message", id: hitPoint.id };
  const path = nearestPath(p, things.paths, reach.link);
  // A link between two close bodies must stay reachable, so the nearer of the two wins.
  if (node && (!path || distanceToBox(p, node.box) <= distanceToPath(p, path)))
    return { type: "node", id: node.id };
  return path ? { type: "link", from: path.pair.a, to: path.pair.b } : null;
}

export function sameTarget(a: Target | null, b: Target | null): boolean {
  if (a === b) return true;
  if (a === null || b === null) return false;
  if (a.type === "link" && b.type === "link") return a.from === b.from && a.to === b.to;
  if (a.type === "link" || b.type === "link") return false;
  return a.type === b.type && a.id === b.id;
}
