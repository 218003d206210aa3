/** The geometry of a line that curls clockwise into a circle. */
import type { Point } from "../../kit/index.ts";

/** Evenly spaced positions along the line, from 0 to 1. */
export const HASHES = Array.from({ length: 101 }, (_, i) => i / 100);

/**
 * Returns a function that places a position, from 0 to 1, at some distance outside the line. `bend` is the fraction of a
 * full circle. The line is centered on the origin, and it's as large as the room allows.
 */
export function curve(bend: number, [width, height]: Point) {
  // A straight line is drawn as a very shallow arc, which avoids dividing by zero.
  const angle = 2 * Math.PI * Math.max(bend, 1e-6);
  const xs = HASHES.map((at) => Math.sin(angle * at));
  const [left, right] = [Math.min(...xs), Math.max(...xs)];
  const depth = 1 - Math.cos(Math.min(angle, Math.PI));
  const radius = Math.min(width / (right - left), height / depth);
  return (at: number, outward = 0): Point => [
    (radius + outward) * Math.sin(angle * at) - (radius * (left + right)) / 2,
    radius * (1 - depth / 2) - (radius + outward) * Math.cos(angle * at),
  ];
}
