/** Plane geometry for the canvas's gestures and links. As on the screen, y increases downward. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle whose `x` and `y` are its upper left corner. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

export function distanceToSegment(p: Point, a: Point, b: Point): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const square = dx * dx + dy * dy;
  if (square === 0) return distance(p, a);
  const t = Math.max(0, Math.min(1, ((p.x - a.x) * dx + (p.y - a.y) * dy) / square));
  return Math.hypot(p.x - a.x - t * dx, p.y - a.y - t * dy);
}

/** Returns a positive number if the points `a`, `b`, and `c` make a clockwise turn on the screen. */
function orientation(a: Point, b: Point, c: Point): number {
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

/**
 * Returns whether segment `ab` crosses segment `cd`. An endpoint that lies exactly on the other segment is treated as
 * slightly to one side of it. That way, a line through a polyline's vertex counts as one crossing instead of two.
 */
export function segmentsCross(a: Point, b: Point, c: Point, d: Point): boolean {
  return (
    orientation(a, b, c) >= 0 !== orientation(a, b, d) >= 0 &&
    orientation(c, d, a) >= 0 !== orientation(c, d, b) >= 0
  );
}

/** Returns how many times the segment from `a` to `b` crosses a polyline. */
export function crossings(a: Point, b: Point, polyline: readonly Point[]): number {
  let count = 0;
  for (let i = 1; i < polyline.length; i++) {
    const from = polyline[i - 1];
    const to = polyline[i];
    if (from && to && segmentsCross(a, b, from, to)) count++;
  }
  return count;
}

/**
 * Returns whether a point is inside a polygon. Uses the even-odd rule, so a self-intersecting stroke still has two
 * sides.
 */
export function insidePolygon(p: Point, polygon: readonly Point[]): boolean {
  let inside = false;
  for (let i = 0, j = polygon.length - 1; i < polygon.length; j = i++) {
    const a = polygon[i];
    const b = polygon[j];
    if (!a || !b) continue;
    if (a.y > p.y !== b.y > p.y && p.x < ((b.x - a.x) * (p.y - a.y)) / (b.y - a.y) + a.x)
      inside = !inside;
  }
  return inside;
}

export function lengthOf(polyline: readonly Point[]): number {
  let length = 0;
  for (let i = 1; i < polyline.length; i++) {
    const a = polyline[i - 1];
    const b = polyline[i];
    if (a && b) length += distance(a, b);
  }
  return length;
}

export function boxesOverlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}
