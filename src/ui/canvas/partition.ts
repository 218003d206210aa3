/** Draws a partition's boundary as a soft band with a dashed center line and a label. */
import type { NetworkFrame } from "../../worker/messages/frame.ts";
import { drawLabel, type DrawContext } from "./draw-context.ts";
import type { Palette } from "./colors.ts";
import { boundaryLines, findLabelPoint } from "./partition-boundary.ts";
import { boxAround, distance, type Box, type Point } from "./geometry.ts";
import { MIN_FONT_SIZE } from "./kit/pen.ts";
import type { Layout } from "./layout.ts";
import { spline } from "./spline.ts";

export interface Boundary {
  readonly lines: readonly (readonly Point[])[];
  readonly label: Point | null;
}

/**
 * Computes the lines that separate a partition's groups, and where to label them. Returns null if there are no lines.
 * The label stays clear of the nodes and of the `taken` boxes, and of the `marks` on links if there is room.
 */
export function computeBoundary(
  partition: NetworkFrame["partition"],
  layout: Layout,
  taken: readonly Box[] = [],
  marks: readonly Point[] = [],
): Boundary | null {
  if (!partition) return null;
  const lines = boundaryLines(partition, layout);
  if (lines.length === 0) return null;
  if (layout.dots) return { lines, label: null };
  const crowded = [...taken, ...marks.map((mark) => boxAround(mark, 20, 20))];
  const label = findLabelPoint(lines, layout, crowded) ?? findLabelPoint(lines, layout, taken);
  return { lines, label };
}

/** Returns a box that contains the boundary's label. */
export function boundaryLabelBox(label: Point, { scale }: Layout): Box {
  return boxAround(label, 84 * scale, 26 * scale);
}

export function drawBoundary(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  boundary: Boundary,
  stalled: boolean,
  reword = (text: string) => text,
): void {
  const color = stalled ? palette.unknown : palette.broken;
  const wide = Math.max(9, Math.min(26, layout.r * 0.66));
  ctx.beginPath();
  for (const points of boundary.lines) trace(ctx, points);
  ctx.lineJoin = "round";
  ctx.lineCap = "round";
  ctx.strokeStyle = stalled ? palette.unknownSoft : palette.brokenSoft;
  ctx.lineWidth = wide;
  ctx.stroke();
  // Trace the line again, because the context used for SVG export keeps only the last stroke of a path.
  ctx.beginPath();
  for (const points of boundary.lines) trace(ctx, points);
  ctx.strokeStyle = color;
  ctx.lineWidth = Math.max(1.5, layout.r * 0.07);
  ctx.setLineDash([wide * 0.42, wide * 0.36]);
  ctx.stroke();
  ctx.setLineDash([]);
  if (!boundary.label || layout.width < 300) return;
  const size = MIN_FONT_SIZE * layout.scale;
  const font = `700 ${size}px ${palette.text}`;
  ctx.font = font;
  const label = reword(stalled ? "stalled" : "partition");
  const width = ctx.measureText(label).width + size * 2;
  const height = size * 1.85;
  const x = Math.round(boundary.label.x - width / 2);
  const y = Math.round(boundary.label.y - height / 2);
  drawLabel(ctx, palette, { x, y, width, height }, label, {
    font,
    ink: color,
    edge: color,
    round: height / 2,
  });
}

function trace(ctx: DrawContext, points: readonly Point[]): void {
  const first = points[0];
  const last = points.at(-1);
  if (!first || !last) return;
  const loop = points.length > 4 && distance(first, last) < 1;
  // Every third point is enough for a spline, as long as both endpoints are kept.
  const kept = points.filter((_, i) => i % 3 === 0 || i === points.length - 1);
  if (loop) kept.pop();
  spline(ctx, kept, loop);
}
