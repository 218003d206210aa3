/** Draws a node of a crowded canvas as a dot without text. Its color and fill show its state. */
import type { NodeFrame } from "../../worker/messages/frame.ts";
import { circle, polygon, type DrawContext } from "./draw-context.ts";
import { roleOf, toneOf, type Palette } from "./colors.ts";
import type { NodePosition } from "./layout.ts";

const CORNERS = { hexagon: 6, dashed: 3, square: 4, diamond: 4, rounded: 4 };

export function drawCompactNode(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  frame: NodeFrame,
  inViolation: boolean,
): void {
  const { x, y, r } = position;
  const tone = toneOf(frame);
  const down = frame.status === "crashed";
  if (inViolation) {
    ctx.beginPath();
    circle(ctx, x, y, position.ring + 3);
    ctx.fillStyle = palette.broken;
    ctx.fill();
  }
  if (down) {
    cross(ctx, x, y, r * 0.8);
    ctx.strokeStyle = palette.tone.crashed;
    ctx.lineWidth = Math.max(1, r * 0.3);
    ctx.stroke();
    return;
  }
  const hollow = tone === "plain";
  ctx.beginPath();
  // Roles that share a color differ in shape.
  if (frame.view.shape === "circle") circle(ctx, x, y, hollow ? r * 0.8 : r);
  else
    polygon(
      ctx,
      x,
      y,
      r * 1.15,
      CORNERS[frame.view.shape],
      frame.view.shape === "diamond" ? 0 : Math.PI / 4,
    );
  ctx.fillStyle = hollow ? palette.body.plain : palette.tone[tone];
  ctx.fill();
  ctx.strokeStyle = frame.status === "paused" ? palette.unknown : palette.tone[tone];
  ctx.lineWidth = frame.status === "paused" ? Math.max(1.5, r * 0.4) : Math.max(0.75, r * 0.14);
  if (hollow || frame.status === "paused") ctx.stroke();
}

/** Returns the hover label for a node of a large cluster, such as `n417, infected`. */
export function compactNodeLabel(frame: NodeFrame, name: string): string {
  const role = roleOf(frame);
  return role === "" ? name : `${name}, ${role}`;
}

function cross(ctx: DrawContext, x: number, y: number, half: number): void {
  ctx.beginPath();
  ctx.moveTo(x - half, y - half);
  ctx.lineTo(x + half, y + half);
  ctx.moveTo(x + half, y - half);
  ctx.lineTo(x - half, y + half);
}
