/** Draws previews of the user's next intervention: where a dragged message would go, and where a link would be cut. */
import type { CutTarget } from "./cut-target.ts";
import { circle, drawLabel, type DrawContext } from "./draw-context.ts";
import type { Palette } from "./colors.ts";
import { DUPLICATE_RADIUS, type DragState, type DragIntent } from "./message-drag.ts";
import { drawMessages, glyphSize, type Mark } from "./messages.ts";
import type { Point } from "./geometry.ts";
import { headingOn, pointOn } from "./link-paths.ts";

/** A message being dragged, and what releasing it would do. */
export interface DragPreview {
  readonly dragState: DragState;
  readonly intent: DragIntent;
}

export function drawDragPreview(
  ctx: DrawContext,
  palette: Palette,
  r: number,
  { dragState, intent }: DragPreview,
): void {
  const size = glyphSize(r, 0);
  const { origin, packet } = dragState;
  const { at, does } = intent;
  const color = does === "drop" ? palette.broken : palette.act;
  ctx.beginPath();
  ctx.moveTo(origin.x, origin.y);
  ctx.lineTo(at.x, at.y);
  circle(ctx, origin.x, origin.y, size * 1.5);
  ctx.setLineDash([3, 4]);
  ctx.strokeStyle = color;
  ctx.lineWidth = 1.5;
  ctx.stroke();
  ctx.setLineDash([]);
  drawDuplicateTarget(ctx, palette, dragState, does === "duplicate");
  const ghost = (x: number, y: number): Mark => ({
    id: packet.id,
    from: packet.from,
    to: packet.to,
    glyph: packet.view.glyph,
    tone: packet.view.tone,
    label: "",
    x,
    y,
    dx: intent.heading.x,
    dy: intent.heading.y,
    progress: 0,
    duration: 0,
    traveled: 0,
    remaining: 0,
    waits: null,
  });
  const apart = does === "duplicate" ? size * 0.9 : 0;
  const ghosts = [ghost(at.x - apart, at.y - apart)];
  if (apart > 0) ghosts.push(ghost(at.x + apart, at.y + apart));
  drawMessages(ctx, palette, ghosts, size * 1.2);
  ctx.beginPath();
  if (does === "drop") {
    const half = size * 1.5;
    ctx.moveTo(at.x - half, at.y - half);
    ctx.lineTo(at.x + half, at.y + half);
    ctx.moveTo(at.x + half, at.y - half);
    ctx.lineTo(at.x - half, at.y + half);
  } else circle(ctx, at.x, at.y, size * 1.9 + apart);
  ctx.strokeStyle = color;
  ctx.lineWidth = 2.2;
  ctx.stroke();
}

/** Draws the “×2” drop target that duplicates the dragged message. */
function drawDuplicateTarget(
  ctx: DrawContext,
  palette: Palette,
  { duplicateTarget }: DragState,
  active: boolean,
): void {
  const size = active ? DUPLICATE_RADIUS * 1.15 : DUPLICATE_RADIUS;
  const box = {
    x: duplicateTarget.x - size,
    y: duplicateTarget.y - size,
    width: size * 2,
    height: size * 2,
  };
  drawLabel(ctx, palette, box, "×2", {
    font: `700 ${size * 0.82}px ${palette.text}`,
    ink: palette.act,
    edge: palette.act,
    round: size,
  });
}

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
