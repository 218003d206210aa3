/** Draws a preview of where a link would be cut. */
import type { Palette } from "./colors.ts";
import type { CutTarget } from "./cut-target.ts";
import type { DrawContext } from "./draw-context.ts";
import type { Point } from "./geometry.ts";
import { headingOn, pointOn } from "./link-paths.ts";

/** Returns where along the link the cut preview is drawn, from 0 to 1. */
function previewFraction(way: CutTarget["way"]): number {
  return { both: 0.5, there: 0.3, back: 0.7 }[way];
}

export function cutPreviewPoint({ path, way }: CutTarget): Point {
  return pointOn(path, previewFraction(way));
}

/** Draws the cut preview: a bar across the middle for both directions, or an arrow near the sender for one direction. */
export function drawCutPreview(
  ctx: DrawContext,
  palette: Palette,
  r: number,
  { path, way }: CutTarget,
): void {
  const half = Math.max(7, r * 0.24);
  ctx.strokeStyle = palette.broken;
  ctx.fillStyle = palette.broken;
  ctx.lineWidth = Math.max(2.4, r * 0.075);
  ctx.lineCap = "round";
  if (way === "both") {
    const p = pointOn(path, 0.5);
    const h = headingOn(path, 0.5);
    ctx.beginPath();
    ctx.moveTo(p.x - h.y * half, p.y + h.x * half);
    ctx.lineTo(p.x + h.y * half, p.y - h.x * half);
    ctx.stroke();
    ctx.lineCap = "butt";
    return;
  }
  const t = previewFraction(way);
  const p = pointOn(path, t);
  const along = headingOn(path, t);
  const h = way === "there" ? along : { x: -along.x, y: -along.y };
  // Draw an arrow that runs into a bar, to show which direction would be blocked.
  const tip = { x: p.x + h.x * half * 0.9, y: p.y + h.y * half * 0.9 };
  ctx.beginPath();
  ctx.moveTo(p.x - h.x * half * 1.6, p.y - h.y * half * 1.6);
  ctx.lineTo(p.x, p.y);
  ctx.moveTo(tip.x - h.y * half, tip.y + h.x * half);
  ctx.lineTo(tip.x + h.y * half, tip.y - h.x * half);
  ctx.stroke();
  ctx.beginPath();
  ctx.moveTo(p.x + h.x * half * 0.5, p.y + h.y * half * 0.5);
  ctx.lineTo(
    p.x - h.x * half * 0.4 - h.y * half * 0.55,
    p.y - h.y * half * 0.4 + h.x * half * 0.55,
  );
  ctx.lineTo(
    p.x - h.x * half * 0.4 + h.y * half * 0.55,
    p.y - h.y * half * 0.4 - h.x * half * 0.55,
  );
  ctx.closePath();
  ctx.fill();
  ctx.lineCap = "butt";
}

/** Returns a short label for the cut preview, such as `cut n1→n2`. */
export function cutPreviewText({ path: { pair }, way }: CutTarget, verb: string): string {
  if (way === "both") return `${verb} link`;
  const direction = way === "there" ? `${pair.a}→${pair.b}` : `${pair.b}→${pair.a}`;
  return `${verb} ${direction}`;
}
