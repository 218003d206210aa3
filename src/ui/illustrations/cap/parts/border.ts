/** The geometry of a partition's border, whichever nodes are on each side. */
import type { Point } from "../../kit/index.ts";

export type Segment = readonly [Point, Point];

const MARGIN = 6;

/**
 * Returns the pieces of the line that is equally far from the nearest point of each side, within an area.
 * The line stays out of a triangle in each top corner, whose sides are `corner` long.
 */
export function borderBetween(
  near: readonly Point[],
  far: readonly Point[],
  [width, height]: Point,
  corner = 0,
): Segment[] {
  return near.flatMap(([ax, ay]) =>
    far.flatMap(([bx, by]): Segment[] => {
      const [x, y, dx, dy] = [(ax + bx) / 2, (ay + by) / 2, ay - by, bx - ax];
      // Each limit [p, q, r] keeps the points of the bisector for which px + qy ≤ r.
      const limits = [...near, ...far]
        .map(([cx, cy]) => [cx - ax, cy - ay, (cx * cx + cy * cy - ax * ax - ay * ay) / 2] as const)
        .concat([
          [-1, 0, -MARGIN],
          [0, -1, -MARGIN],
          [1, 0, width - MARGIN],
          [0, 1, height - MARGIN],
          [-1, -1, -corner],
          [1, -1, width - corner],
        ]);
      let [low, high] = [-Infinity, Infinity];
      for (const [p, q, r] of limits) {
        const [slope, room] = [p * dx + q * dy, r - p * x - q * y];
        if (slope > 1e-6) high = Math.min(high, room / slope);
        else if (slope < -1e-6) low = Math.max(low, room / slope);
        else if (room < -1e-6) return [];
      }
      const pointAt = (t: number): Point => [x + t * dx, y + t * dy];
      return low < high ? [[pointAt(low), pointAt(high)]] : [];
    }),
  );
}

/** Returns how far along a path the line through a segment is, as a fraction. */
function crossing([[ax, ay], [bx, by]]: Segment, [[cx, cy], [dx, dy]]: Segment): number {
  const cross = (x: number, y: number): number => x * (dy - cy) - y * (dx - cx);
  return cross(cx - ax, cy - ay) / (cross(bx - ax, by - ay) || 1);
}

/** Returns how far along a path the border first crosses it, or 0.5 if it never does. */
export function firstCrossing(path: Segment, border: readonly Segment[]): number {
  const shares = border
    .filter((piece) => Math.abs(crossing(piece, path) - 0.5) <= 0.5)
    .map((piece) => crossing(path, piece))
    .filter((share) => share > 0 && share < 1);
  return shares.length > 0 ? Math.min(...shares) : 0.5;
}
