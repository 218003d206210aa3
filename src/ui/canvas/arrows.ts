/**
 * Draws arrows between nodes to show which node passed information to which. Unlike messages, the arrows stay on
 * screen.
 */
import type { Arrow } from "../../worker/messages/frame.ts";
import type { DrawContext } from "./draw-context.ts";
import type { Palette } from "./colors.ts";
import { distance, exitPoint, grow, placeBox, type Box } from "./geometry.ts";
import type { Layout, NodePosition } from "./layout.ts";
import { dimPalette, isDirectionHighlighted } from "./highlight.ts";
import { bend, controlOf } from "./link-paths.ts";
import { drawArrowhead } from "./links.ts";
import type { Scene } from "./scene.ts";

export function drawArrows(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  { arrows, highlight }: Pick<Scene, "arrows" | "highlight">,
): void {
  const isIn = ({ from, to }: Arrow): boolean => isDirectionHighlighted(highlight, from, to);
  const ways = new Set(arrows.map(({ from, to }) => `${from}>${to}`));
  // If two arrows join the same nodes in opposite directions, curve them apart so they don't look like one arrow.
  const draw = (arrow: Arrow, colors: Palette): void =>
    drawArrow(
      ctx,
      colors,
      layout,
      arrow,
      ways.has(`${arrow.to}>${arrow.from}`) ? layout.r * 0.4 : 0,
    );
  for (const arrow of arrows) if (!isIn(arrow)) draw(arrow, dimPalette(palette));
  for (const arrow of arrows) if (isIn(arrow)) draw(arrow, palette);
}

/** Returns the box at whose edge an arrow ends. It reaches below the status line, which would hide the arrowhead. */
export function arrowTarget(node: NodePosition): Box {
  const { solid, anatomy, scale } = node;
  const last = anatomy?.slots.status ? placeBox(anatomy.slots.status, node, scale) : solid;
  return grow({ ...solid, height: Math.max(solid.height, last.y + last.height - solid.y) }, 3);
}

/** Draws an arrow from the edge of `from` to the edge of `to`, around other nodes. It curves by at least `aside` pixels. */
function drawArrow(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  { from, to, tone }: Arrow,
  aside: number,
): void {
  const [a, b] = [layout.positions.get(from), layout.positions.get(to)];
  if (!a || !b) return;
  const control = controlOf(a, b, (layout.dots ? 0 : bend(a, b, layout)) || -aside);
  const head = Math.max(7, layout.r * 0.4);
  const [start, end] = [exitPoint(a.solid, a, control), exitPoint(arrowTarget(b), b, control)];
  const length = Math.max(1, distance(control, b));
  const heading = { x: (b.x - control.x) / length, y: (b.y - control.y) / length };
  const neck = { x: end.x - heading.x * head * 0.7, y: end.y - heading.y * head * 0.7 };
  ctx.strokeStyle = palette.tone[tone];
  ctx.lineWidth = Math.max(1.5, layout.r * 0.08);
  ctx.beginPath();
  ctx.moveTo(start.x, start.y);
  // Between close neighbors, the control point can be inside a body, where it would make the line double back.
  if (distance(start, end) < 4 * head) ctx.lineTo(neck.x, neck.y);
  else ctx.quadraticCurveTo(control.x, control.y, neck.x, neck.y);
  ctx.stroke();
  drawArrowhead(ctx, end, heading, head, palette.tone[tone], true);
}
