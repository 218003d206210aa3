/** The paths that the store's links and messages take. */
import type { Point } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

/** How far a blocked message stops from the center of the partition's label. */
const LABEL_CLEARANCE = 43;

/** Returns the path from one node to another: an arch between replicas, or a line to a client. */
export function routeOf(
  a: string,
  b: string,
  { xOf, columnOf, top, person, arches, body }: Layout,
) {
  const span = columnOf(a) < 0 || columnOf(b) < 0 ? 0 : columnOf(b) - columnOf(a);
  // A longer arch starts farther out, so that the arches nest without touching.
  const inset = Math.sign(span) * body * ([0, 0.18, -0.1, -0.24][Math.abs(span)] ?? -0.36);
  const port = (id: string): Point => [
    xOf(id) + (id === a ? inset : -inset),
    columnOf(id) < 0 ? person + 31 : top,
  ];
  // A long line to a client bows upward, so that it doesn't graze the replicas in between.
  const run = xOf(b) - xOf(a);
  if (span === 0 && Math.abs(run) > 400)
    return { from: port(a), to: port(b), bend: Math.sign(run) * 14 };
  return { from: port(a), to: port(b), bend: Math.sign(span) * (arches[Math.abs(span) - 1] ?? 0) };
}

/** Returns the path of a message that runs into the partition whose label is at (x, y). */
export function routeToFence(sender: string, [x, y]: Point, { xOf, top }: Layout) {
  const from: Point = [xOf(sender), top];
  const to: Point = [x + Math.sign(from[0] - x) * LABEL_CLEARANCE, y];
  return { from, to, bend: 0.3 * (to[0] - from[0]) };
}
