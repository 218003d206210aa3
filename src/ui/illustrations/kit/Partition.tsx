/** The ways to draw a network partition along a line. */
import type { Point } from "./Arrow.tsx";
import { color, tint } from "./colors.ts";

interface PartitionProps {
  /** The SVG path that separates the two sides. */
  readonly path: string;
  /** A dashed line on a pale band, a brick wall, or a solid line for a {@link zigzag}. */
  readonly look: "band" | "bricks" | "crack";
  /** The width of the band, the wall, or the line, in picture units. */
  readonly thickness: number;
}

/** Draws a partition along a path. */
export function Partition({ path, look, thickness }: PartitionProps) {
  const line = (stroke: string, width: number, dashes?: string) => (
    <path d={path} strokeWidth={width} strokeDasharray={dashes} style={{ fill: "none", stroke }} />
  );
  if (look === "crack") return line(color("bad"), thickness);
  return (
    <g strokeLinecap="butt">
      {line(look === "band" ? tint("bad", 0.25) : color("brown"), thickness)}
      {look === "band"
        ? line(color("bad"), 3, "9 6")
        : line(tint("bad", 0.55), thickness - 3.5, "15 3")}
    </g>
  );
}

/** Returns the corners of a zigzag between two points. They are about `step` apart, and every other one moves by `swing`. */
export function zigzag(from: Point, to: Point, step: number, swing: Point): Point[] {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const count = 2 * Math.round(Math.hypot(dx, dy) / (2 * step));
  return Array.from({ length: count + 1 }, (_, i): Point => [
    from[0] + (dx * i) / (count || 1) + (i % 2) * swing[0],
    from[1] + (dy * i) / (count || 1) + (i % 2) * swing[1],
  ]);
}
