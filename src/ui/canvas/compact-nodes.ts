/** Draws a node of a large cluster as a small shape without text. Its color and fill show its state. */
import type { NodeFrame } from "../../worker/messages/frame.ts";
import { circle, type DrawContext } from "./draw-context.ts";
import type { Palette } from "./colors.ts";
import type { NodePosition } from "./layout.ts";
import { outline, roleOf, toneOf } from "./nodes.ts";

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
  outline(ctx, x, y, hollow ? r * 0.8 : r, frame.view.shape, position.client);
  ctx.fillStyle = hollow ? palette.body.plain : palette.tone[tone];
  ctx.fill();
  ctx.strokeStyle = frame.status === "paused" ? palette.unknown : palette.tone[tone];
  ctx.lineWidth = frame.status === "paused" ? Math.max(1.5, r * 0.4) : Math.max(0.75, r * 0.14);
  if (hollow || frame.status === "paused") ctx.stroke();
}

/** Returns the hover label for a node of a large cluster, such as `n417, infected`. */
export function compactNodeLabel(frame: NodeFrame): string {
  const role = roleOf(frame);
  return role === "" ? frame.id : `${frame.id}, ${role}`;
}

function cross(ctx: DrawContext, x: number, y: number, half: number): void {
  ctx.beginPath();
  ctx.moveTo(x - half, y - half);
  ctx.lineTo(x + half, y + half);
  ctx.moveTo(x + half, y - half);
  ctx.lineTo(x - half, y + half);
}
