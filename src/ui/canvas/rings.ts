/** Draws the pulse around a node whose status, role, or term has changed. */
import type { NodeFrame } from "../../worker/messages/frame.ts";
import { circle, type DrawContext } from "./draw-context.ts";
import type { Palette, Tone } from "./colors.ts";
import { grow } from "./geometry.ts";
import type { Layout, NodePosition } from "./layout.ts";

/** Starts a path around a node, `by` pixels away from its body. The caller strokes it. */
export function traceHalo(ctx: DrawContext, position: NodePosition, by: number): void {
  ctx.beginPath();
  if (!position.anatomy) return circle(ctx, position.x, position.y, position.ring + by);
  const { x, y, width, height } = grow(position.solid, by);
  ctx.roundRect(x, y, width, height, 10 * position.scale + by);
}

/** The animation for a node whose status, role, or term has just changed. */
export interface Pulse {
  readonly node: string;
  readonly tone: Tone;
  /** The wall-clock time at which the animation began, in ms. */
  readonly began: number;
}

export const PULSE = 620;

export function drawPulses(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  pulses: readonly Pulse[],
  now: number,
): void {
  for (const pulse of pulses) {
    const position = layout.positions.get(pulse.node);
    const fraction = (now - pulse.began) / PULSE;
    if (!position || fraction < 0 || fraction >= 1) continue;
    // The ring slows down as it spreads. D3's easing functions would add about 350 bytes to every lesson.
    traceHalo(ctx, position, layout.r * 0.36 * (1 - (1 - fraction) ** 3));
    ctx.globalAlpha = (1 - fraction) * 0.7;
    ctx.strokeStyle = palette.tone[pulse.tone];
    ctx.lineWidth = Math.max(1.5, layout.r * 0.09 * (1 - fraction));
    ctx.stroke();
    ctx.globalAlpha = 1;
  }
}

/** Returns whether a node's status, role, or term has changed, which calls for a pulse. */
export function shouldPulse(before: NodeFrame, after: NodeFrame): boolean {
  return (
    before.status !== after.status ||
    before.view.role !== after.view.role ||
    before.view.badge?.epoch !== after.view.badge?.epoch
  );
}
