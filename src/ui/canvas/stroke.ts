/** Interprets a line that the user has drawn, either as a cut across links or as a partition of the nodes. */
import { crossings, distance, insidePolygon, lengthOf, type Box, type Point } from "./geometry.ts";
import { toPolyline, type LinkPath } from "./link-paths.ts";

/**
 * The minimum drag distance for drawing a line, in client pixels. Anything shorter counts as a click, so that a shaky
 * click doesn't partition the network.
 */
export const MIN_STROKE = 24;

/** Returns the links that a line drawn by the user (a stroke) crosses. */
export function crossedBy(stroke: readonly Point[], paths: Iterable<LinkPath>): LinkPath[] {
  const crossed: LinkPath[] = [];
  for (const path of paths) {
    const chain = toPolyline(path);
    for (let i = 1; i < chain.length; i++) {
      const a = chain[i - 1];
      const b = chain[i];
      if (a && b && crossings(a, b, stroke) > 0) {
        crossed.push(path);
        break;
      }
    }
  }
  return crossed;
}

/** Returns whether a line drawn by the user is a lasso, meaning that it ends near where it began. */
export function isLasso(stroke: readonly Point[]): boolean {
  const first = stroke[0];
  const last = stroke.at(-1);
  if (!first || !last) return false;
  const length = lengthOf(stroke);
  return length > 120 && distance(first, last) < Math.max(28, length * 0.14);
}

/**
 * Splits the nodes into two groups, one on each side of the user's drawn line. Returns null if a group would be empty.
 * An open line is extended to the edges of the canvas, and a closed loop separates inside from outside. The nodes keep
 * their original order, and the first group contains the first node.
 */
export function splitBy(
  stroke: readonly Point[],
  nodes: readonly (Point & { readonly id: string })[],
  box: Box,
): [string[], string[]] | null {
  if (isLasso(stroke)) {
    const inside = sides(nodes, stroke);
    if (inside) return inside;
  }
  const area = closePolygon(stroke, box);
  return area && sides(nodes, area);
}

function sides(
  nodes: readonly (Point & { readonly id: string })[],
  area: readonly Point[],
): [string[], string[]] | null {
  const within: string[] = [];
  const without: string[] = [];
  for (const node of nodes) (insidePolygon(node, area) ? within : without).push(node.id);
  if (within.length === 0 || without.length === 0) return null;
  return within[0] === nodes[0]?.id ? [within, without] : [without, within];
}

/** Returns the segments that extend both ends of a drawn line to the edges of the box. A closed loop has none. */
export function extensions(stroke: readonly Point[], box: Box): [Point, Point][] {
  const first = stroke[0];
  const last = stroke.at(-1);
  if (!first || !last || lengthOf(stroke) < 8 || isLasso(stroke)) return [];
  return [
    [first, extendToEdge(stroke, first, box)],
    [last, extendToEdge([...stroke].reverse(), last, box)],
  ];
}

/**
 * Returns a polygon that covers one side of a drawn line. It extends both ends of the line to the edges of the box, and
 * then joins them along those edges.
 */
function closePolygon(stroke: readonly Point[], box: Box): Point[] | null {
  const first = stroke[0];
  const last = stroke.at(-1);
  if (!first || !last || lengthOf(stroke) < 8) return null;
  const start = extendToEdge(stroke, first, box);
  const end = extendToEdge([...stroke].reverse(), last, box);
  const corners = [
    { x: box.x, y: box.y },
    { x: box.x + box.width, y: box.y },
    { x: box.x + box.width, y: box.y + box.height },
    { x: box.x, y: box.y + box.height },
  ];
  const round = 2 * (box.width + box.height);
  const from = perimeterOffset(end, box);
  const way = (perimeterOffset(start, box) - from + round) % round;
  const passed = corners
    .map((corner) => ({ corner, at: (perimeterOffset(corner, box) - from + round) % round }))
    .filter(({ at }) => at < way)
    .sort((a, b) => a.at - b.at)
    .map(({ corner }) => corner);
  return [start, ...stroke, end, ...passed];
}

/** Returns where a drawn line would meet the edge of the box if it were extended backward from its first point. */
function extendToEdge(stroke: readonly Point[], from: Point, box: Box): Point {
  // The pointer jitters at the start of a stroke, so measure the direction over a longer distance.
  const sampleLength = Math.max(1, Math.min(40, lengthOf(stroke) / 3));
  const behind = stroke.find((p) => distance(p, from) >= sampleLength) ?? stroke.at(-1) ?? from;
  let dx = from.x - behind.x;
  let dy = from.y - behind.y;
  if (dx === 0 && dy === 0) dy = -1;
  let by = Infinity;
  if (dx > 0) by = Math.min(by, (box.x + box.width - from.x) / dx);
  if (dx < 0) by = Math.min(by, (box.x - from.x) / dx);
  if (dy > 0) by = Math.min(by, (box.y + box.height - from.y) / dy);
  if (dy < 0) by = Math.min(by, (box.y - from.y) / dy);
  by = Math.max(0, by);
  return { x: from.x + dx * by, y: from.y + dy * by };
}

/**
 * Finds the point on the box's perimeter that is nearest to `p`. Returns how far along the perimeter it is, measured
 * clockwise from the upper left corner.
 */
function perimeterOffset(p: Point, box: Box): number {
  const x = Math.max(0, Math.min(box.width, p.x - box.x));
  const y = Math.max(0, Math.min(box.height, p.y - box.y));
  const { width, height } = box;
  const min = Math.min(y, width - x, height - y, x);
  if (min === y) return x;
  if (min === width - x) return width + y;
  if (min === height - y) return width + height + (width - x);
  return 2 * width + height + (height - y);
}
