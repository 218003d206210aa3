/** Draws the static parts of a node: body, name, role, badge, cells, and caption. `rings.ts` draws the animated timer. */
import type { NodeFrame } from "../../worker/messages/frame.ts";
import {
  circle,
  hatch,
  drawLabel,
  polygon,
  truncateText,
  type DrawContext,
} from "./draw-context.ts";
import { drawCells, MIN_RADIUS_FOR_CELLS } from "./cells.ts";
import { termColor, type Palette, type Tone } from "./colors.ts";
import type { Box } from "./geometry.ts";
import { annotationSize, type NodePosition } from "./layout.ts";

type Shape = NodeFrame["view"]["shape"];

export function toneOf(frame: NodeFrame): Tone {
  if (frame.status === "crashed") return "crashed";
  return frame.traitor === null ? frame.view.tone : "traitor";
}

/** Returns the role to show for a node, which is `down` if it has crashed and `traitor` if it's Byzantine. */
export function roleOf(frame: NodeFrame): string {
  if (frame.status === "crashed") return "down";
  // A Byzantine node doesn't follow the protocol, so ignore the role that it reports.
  return frame.traitor === null ? frame.view.role : "traitor";
}

export function drawNode(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  frame: NodeFrame,
  { inViolation, ringed }: { readonly inViolation: boolean; readonly ringed: boolean },
): void {
  const { view } = frame;
  const down = frame.status === "crashed";
  const tone = toneOf(frame);
  const color = palette.tone[tone];
  const { x, y, r } = position;
  if (inViolation) drawViolationRing(ctx, palette, position);
  if (ringed && !position.client && r >= 9) {
    ctx.beginPath();
    circle(ctx, x, y, position.ring);
    ctx.strokeStyle = palette.lineSoft;
    ctx.lineWidth = Math.max(2, r * 0.085);
    ctx.stroke();
  }

  ctx.beginPath();
  outline(ctx, x, y, r, view.shape, position.client);
  ctx.fillStyle = palette.body[tone];
  ctx.fill();
  if (down) {
    // Rebuild the path after `save`, because the context used for SVG export can't clip to a path that began before it.
    ctx.save();
    ctx.beginPath();
    outline(ctx, x, y, r, view.shape, position.client);
    ctx.clip();
    hatch(
      ctx,
      { x: x - r * 1.2, y: y - r * 1.2, width: r * 2.4, height: r * 2.4 },
      Math.max(5, r * 0.17),
      palette.line,
      Math.max(1, r * 0.05),
    );
    ctx.restore();
    ctx.beginPath();
    outline(ctx, x, y, r, view.shape, position.client);
  }
  ctx.strokeStyle = color;
  ctx.lineWidth = Math.max(1.4, r * (view.shape === "hexagon" ? 0.075 : 0.062));
  ctx.lineJoin = "round";
  if (view.shape === "dashed") ctx.setLineDash([r * 0.16, r * 0.115]);
  ctx.stroke();
  ctx.setLineDash([]);

  if (view.isLeader === true && !down) drawCrown(ctx, palette, position);
  drawNameAndRole(ctx, palette, position, frame);
  if (inViolation) drawViolationMark(ctx, palette, position);
  if (frame.status === "paused") drawPause(ctx, palette, position);
  if (frame.slow > 0) drawHourglass(ctx, palette, position);
  if (frame.traitor !== null && !down) drawHorns(ctx, palette, position);
  if (view.badge) drawBadge(ctx, palette, position, view.badge, down);
  const under =
    view.cells.length > 0 && r >= MIN_RADIUS_FOR_CELLS
      ? drawCells(ctx, palette, position, view.cells, down)
      : 0;
  if (view.caption !== undefined && view.caption !== "" && r >= 15)
    drawCaption(ctx, palette, position, view.caption, under);
  if (frame.annotation !== null && r >= 11)
    drawAnnotation(ctx, palette, position, frame.annotation);
}

/** Draws a label above a node with a one-word note on its last operation, such as `stale`. */
function drawAnnotation(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  text: string,
): void {
  const { gap, height } = annotationSize(position);
  const size = height / 1.6;
  const font = `650 ${size}px ${palette.text}`;
  ctx.font = font;
  const width = ctx.measureText(text).width + size * 1.2;
  const box = {
    x: position.x - width / 2,
    y: position.y - position.ring - height - gap,
    width,
    height,
  };
  drawLabel(ctx, palette, box, text, {
    font,
    ink: palette.broken,
    edge: palette.broken,
    round: height / 2,
  });
}

/** Adds the outline of a node's shape to the current path. */
export function outline(
  ctx: DrawContext,
  x: number,
  y: number,
  r: number,
  shape: Shape,
  client: boolean,
): void {
  switch (shape) {
    case "hexagon":
      polygon(ctx, x, y, r * 1.08, 6, 0);
      break;
    case "diamond":
      polygon(ctx, x, y, r * 1.24, 4, 0);
      break;
    case "square":
      ctx.rect(x - r * 0.88, y - r * 0.88, r * 1.76, r * 1.76);
      break;
    case "rounded": {
      const wide = client ? r : r * 0.95;
      const high = client ? r * 0.78 : r * 0.95;
      ctx.roundRect(x - wide, y - high, wide * 2, high * 2, r * 0.32);
      break;
    }
    case "circle":
    case "dashed":
      circle(ctx, x, y, r);
      break;
  }
}

function drawNameAndRole(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  frame: NodeFrame,
): void {
  const { x, y, r } = position;
  const down = frame.status === "crashed";
  const role = roleOf(frame);
  // A client's shape and color already identify it, so omit its role.
  const showsRole = r >= 19 && role !== "" && !(position.client && !down);
  ctx.textAlign = "center";
  ctx.textBaseline = "alphabetic";
  const preferred = Math.max(10, position.client ? r * 0.6 : r * 0.5);
  ctx.fillStyle = down ? palette.ink2 : palette.ink;
  fitFont(ctx, palette, 700, preferred, frame.id, r * 1.66, 7);
  ctx.fillText(frame.id, x, y + (showsRole ? preferred * 0.1 : preferred * 0.35));
  if (!showsRole) return;
  ctx.fillStyle = palette.ink2;
  const room = frame.view.shape === "diamond" ? r * 1.46 : r * 1.74;
  const size = fitFont(ctx, palette, 450, Math.max(10, r * 0.32), role, room, 8.5);
  ctx.fillText(truncateText(ctx, role, room * 1.04), x, y + preferred * 0.1 + size * 1.22);
}

/** Sets the font to the preferred size, or smaller if the text wouldn't fit the width. Returns the size. */
function fitFont(
  ctx: DrawContext,
  palette: Palette,
  weight: number,
  preferred: number,
  text: string,
  width: number,
  min: number,
): number {
  ctx.font = `${weight} ${preferred}px ${palette.text}`;
  const needed = ctx.measureText(text).width;
  if (needed <= width) return preferred;
  const size = Math.max(min, (preferred * width) / needed);
  ctx.font = `${weight} ${size}px ${palette.text}`;
  return size;
}

function drawCrown(ctx: DrawContext, palette: Palette, position: NodePosition): void {
  const half = position.r * 0.27;
  const high = position.r * 0.33;
  const y = position.y - position.ring - position.r * 0.05;
  const { x } = position;
  ctx.beginPath();
  ctx.moveTo(x - half, y);
  ctx.lineTo(x - half * 1.08, y - high * 0.92);
  ctx.lineTo(x - half * 0.48, y - high * 0.44);
  ctx.lineTo(x, y - high * 1.04);
  ctx.lineTo(x + half * 0.48, y - high * 0.44);
  ctx.lineTo(x + half * 1.08, y - high * 0.92);
  ctx.lineTo(x + half, y);
  ctx.closePath();
  ctx.fillStyle = palette.tone.leader;
  ctx.lineJoin = "round";
  ctx.fill();
}

export function badgeRadius(position: NodePosition): number {
  return Math.max(7.5, position.r * 0.285);
}

/** Returns the bounding box of a node's badge. Also sets the badge's font on `ctx`. */
export function badgeBox(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  text: string,
): Box {
  const high = badgeRadius(position);
  ctx.font = `700 ${Math.max(10, high * 1.14)}px ${palette.text}`;
  const half = Math.max(high, ctx.measureText(text).width / 2 + high * 0.45);
  // A wide badge extends outward from the node. Limit how far, so that it isn't cut off at the edge of the canvas.
  const reach = position.ring + Math.max(11, position.r * 0.3);
  const x = position.x + Math.min(position.ring * 0.72 + (half - high), reach - half);
  const y = position.y - position.ring * 0.72;
  return { x: x - half, y: y - high, width: half * 2, height: high * 2 };
}

function drawBadge(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  badge: NonNullable<NodeFrame["view"]["badge"]>,
  down: boolean,
): void {
  const color = badge.epoch === undefined ? palette.neutral : termColor(palette, badge.epoch);
  const box = badgeBox(ctx, palette, position, badge.text);
  ctx.beginPath();
  ctx.roundRect(box.x, box.y, box.width, box.height, box.height / 2);
  ctx.fillStyle = color.fill;
  ctx.strokeStyle = palette.surface;
  ctx.lineWidth = Math.max(2, position.r * 0.09);
  ctx.stroke();
  ctx.fill();
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  ctx.fillStyle = color.ink;
  const y = box.y + box.height * 0.53;
  ctx.fillText(badge.text, box.x + box.width / 2, y);
  if (down) {
    ctx.beginPath();
    ctx.roundRect(box.x, box.y, box.width, box.height, box.height / 2);
    ctx.globalAlpha = 0.28;
    ctx.fillStyle = palette.surface;
    ctx.fill();
    ctx.globalAlpha = 1;
  }
}

function drawPause(ctx: DrawContext, palette: Palette, position: NodePosition): void {
  const r = Math.max(7.5, position.r * 0.29);
  const x = position.x - position.ring * 0.72;
  const y = position.y - position.ring * 0.72;
  ctx.beginPath();
  circle(ctx, x, y, r);
  ctx.fillStyle = palette.raised;
  ctx.fill();
  ctx.strokeStyle = palette.unknown;
  ctx.lineWidth = Math.max(1.5, r * 0.17);
  ctx.stroke();
  ctx.fillStyle = palette.unknown;
  ctx.fillRect(x - r * 0.4, y - r * 0.46, r * 0.28, r * 0.92);
  ctx.fillRect(x + r * 0.12, y - r * 0.46, r * 0.28, r * 0.92);
}

/** Draws an hourglass at the lower right of a slow node. */
function drawHourglass(ctx: DrawContext, palette: Palette, position: NodePosition): void {
  const r = Math.max(7.5, position.r * 0.29);
  const x = position.x + position.ring * 0.72;
  const y = position.y + position.ring * 0.72;
  ctx.beginPath();
  circle(ctx, x, y, r);
  ctx.fillStyle = palette.raised;
  ctx.fill();
  ctx.strokeStyle = palette.unknown;
  ctx.lineWidth = Math.max(1.5, r * 0.17);
  ctx.stroke();
  const wide = r * 0.42;
  const high = r * 0.52;
  ctx.beginPath();
  ctx.moveTo(x - wide, y - high);
  ctx.lineTo(x + wide, y - high);
  ctx.lineTo(x - wide, y + high);
  ctx.lineTo(x + wide, y + high);
  ctx.closePath();
  ctx.lineJoin = "round";
  ctx.lineWidth = Math.max(1.2, r * 0.14);
  ctx.stroke();
  // Add sand so that the icon looks like an hourglass and not a cross.
  ctx.beginPath();
  ctx.moveTo(x - wide, y + high);
  ctx.lineTo(x, y + high * 0.2);
  ctx.lineTo(x + wide, y + high);
  ctx.closePath();
  ctx.fillStyle = palette.unknown;
  ctx.fill();
}

/** Draws horns on a Byzantine node, so that color isn't the only cue. */
function drawHorns(ctx: DrawContext, palette: Palette, position: NodePosition): void {
  const { x, r, ring } = position;
  const foot = position.y - ring * 0.92;
  ctx.beginPath();
  for (const side of [-1, 1]) {
    ctx.moveTo(x + side * r * 0.18, foot);
    ctx.quadraticCurveTo(x + side * r * 0.5, foot, x + side * r * 0.46, foot - r * 0.36);
    ctx.quadraticCurveTo(
      x + side * r * 0.72,
      foot + r * 0.04,
      x + side * r * 0.42,
      foot + r * 0.12,
    );
    ctx.closePath();
  }
  ctx.fillStyle = palette.tone.traitor;
  ctx.fill();
}

function drawViolationRing(ctx: DrawContext, palette: Palette, position: NodePosition): void {
  const r = position.ring + Math.max(4, position.r * 0.12);
  ctx.beginPath();
  circle(ctx, position.x, position.y, r);
  ctx.fillStyle = palette.brokenSoft;
  ctx.fill();
  ctx.strokeStyle = palette.broken;
  ctx.lineWidth = Math.max(2, position.r * 0.07);
  ctx.stroke();
}

/** Draws an exclamation mark on a node involved in a violation, so that the ring's color isn't the only cue. */
function drawViolationMark(ctx: DrawContext, palette: Palette, position: NodePosition): void {
  const r = position.ring + Math.max(4, position.r * 0.12);
  const mark = Math.max(7.5, position.r * 0.27);
  const x = position.x - r * 0.94;
  const y = position.y + r * 0.34;
  ctx.beginPath();
  circle(ctx, x, y, mark);
  ctx.fillStyle = palette.broken;
  ctx.fill();
  ctx.fillStyle = palette.surface;
  ctx.font = `800 ${mark * 1.35}px ${palette.text}`;
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  ctx.fillText("!", x, y + mark * 0.08);
}

function drawCaption(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  caption: string,
  under: number,
): void {
  const size = Math.max(10, position.r * (position.client ? 0.4 : 0.28));
  ctx.font = `450 ${size}px ${palette.text}`;
  ctx.fillStyle = palette.ink2;
  ctx.textAlign = "center";
  ctx.textBaseline = "top";
  const top =
    position.y + position.ring + (under > 0 ? under + size * 0.35 : Math.max(5, position.r * 0.17));
  const text = truncateText(ctx, caption, Math.max(position.r * 4.6, 112));
  // Links pass behind captions, so outline the text in the background color to keep it readable.
  ctx.strokeStyle = palette.surface;
  ctx.lineWidth = 4;
  ctx.lineJoin = "round";
  ctx.strokeText(text, position.x, top);
  ctx.fillText(text, position.x, top);
}
