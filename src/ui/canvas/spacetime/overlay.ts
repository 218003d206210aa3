/** Draws the hover and selection highlights on top of the diagram. */
import { drawLabel, type DrawContext } from "../draw-context.ts";
import { glyph } from "../messages.ts";
import type { Target } from "../scene.ts";
import { formatAxisTime } from "./axis.ts";
import type { Line } from "./trace-index.ts";
import { endsOf } from "./lines.ts";
import { eventPosition } from "./hit-points.ts";
import { named, type View } from "./view.ts";

export function drawOverlay(ctx: DrawContext, view: View): void {
  const { scene } = view;
  if (scene.selected) highlight(ctx, view, scene.selected, true);
  if (scene.pointed) highlight(ctx, view, scene.pointed, false);
}

function highlight(ctx: DrawContext, view: View, target: Target, selected: boolean): void {
  const { traceIndex } = view;
  switch (target.type) {
    case "node":
      highlightTrack(ctx, view, traceIndex.trackOf(target.id), selected);
      break;
    case "link":
      highlightLink(ctx, view, target);
      break;
    case "message": {
      const line = traceIndex.line(target.id);
      if (line) {
        const { top, x } = highlightLine(ctx, view, line, selected);
        drawLabelAbove(ctx, view, `${line.label}  m${line.id}`, x, top);
      }
      break;
    }
    case "event":
      highlightEvent(ctx, view, target.id, selected);
      break;
  }
}

function highlightTrack(
  ctx: DrawContext,
  { layout, palette }: View,
  track: number,
  selected: boolean,
): void {
  const y = layout.tracks[track];
  if (y === undefined) return;
  const half = layout.band / 2 + 4;
  ctx.beginPath();
  ctx.roundRect(layout.left - 4, y - half, layout.right - layout.left + 8, half * 2, half);
  ctx.strokeStyle = palette.act;
  ctx.lineWidth = selected ? 2 : 1.2;
  ctx.stroke();
}

function highlightLink(
  ctx: DrawContext,
  view: View,
  { from, to }: Target & { type: "link" },
): void {
  const { traceIndex, range, palette } = view;
  const [a, b] = [traceIndex.trackOf(from), traceIndex.trackOf(to)];
  ctx.beginPath();
  for (const line of traceIndex.between(range.from, range.from + range.span)) {
    if (!((line.from === a && line.to === b) || (line.from === b && line.to === a))) continue;
    const { x0, y0, x1, y1 } = endsOf(line, view);
    ctx.moveTo(x0, y0);
    ctx.lineTo(x1, y1);
  }
  ctx.strokeStyle = palette.act;
  ctx.lineWidth = 2.4;
  ctx.stroke();
}

/** Highlights a message's line, and returns a position for its label. */
function highlightLine(
  ctx: DrawContext,
  view: View,
  line: Line,
  selected: boolean,
): { readonly x: number; readonly top: number } {
  const { palette } = view;
  const { x0, y0, x1, y1 } = endsOf(line, view);
  const path = (color: string, width: number): void => {
    ctx.beginPath();
    ctx.moveTo(x0, y0);
    ctx.lineTo(x1, y1);
    ctx.strokeStyle = color;
    ctx.lineWidth = width;
    ctx.stroke();
  };
  ctx.lineCap = "round";
  path(palette.surface, 7);
  path(palette.act, selected ? 5 : 4.5);
  path(palette.tone[line.tone], 2);
  ctx.lineCap = "butt";
  const long = Math.hypot(x1 - x0, y1 - y0) || 1;
  ctx.beginPath();
  const [dx, dy] = [(x1 - x0) / long, (y1 - y0) / long];
  glyph(ctx, { glyph: line.glyph, x: x1, y: y1, dx, dy }, 6);
  ctx.fillStyle = palette.tone[line.tone];
  ctx.fill();
  ctx.strokeStyle = palette.act;
  ctx.lineWidth = 1.5;
  ctx.stroke();
  return { x: (x0 + x1) / 2, top: Math.min(y0, y1) - 4 };
}

function highlightEvent(ctx: DrawContext, view: View, id: number, selected: boolean): void {
  const { traceIndex, palette, layout, cone, range } = view;
  const row = traceIndex.rows[traceIndex.order.indexOf(id)];
  const point = row && eventPosition(row, view);
  if (!row || !point) return;
  if (row.message > 0 && !selected) {
    const line = traceIndex.line(row.message);
    if (line) highlightLine(ctx, view, line, false);
  }
  const r = row.node === null ? 11 : layout.band / 2 + 4;
  for (const [color, width] of [
    [palette.surface, 5],
    [palette.act, selected ? 3 : 2],
  ] as const) {
    ctx.beginPath();
    ctx.moveTo(point.x + r, point.y);
    ctx.arc(point.x, point.y, r, 0, 2 * Math.PI);
    ctx.strokeStyle = color;
    ctx.lineWidth = width;
    ctx.stroke();
  }
  if (selected && cone) labelSides(ctx, view, point.x);
  if (!selected || !cone)
    drawLabelAbove(
      ctx,
      view,
      `${row.label}  ${formatAxisTime(row.time, range.span / 400)}`,
      point.x,
      point.y - r,
    );
}

/** Draws the “Happened before” and “Happened after” labels on either side of the selected event. */
function labelSides(ctx: DrawContext, { layout, palette }: View, x: number): void {
  if (x < layout.left || x > layout.right) return;
  ctx.font = `600 11px ${palette.text}`;
  ctx.textBaseline = "middle";
  ctx.lineJoin = "round";
  ctx.strokeStyle = palette.surface;
  ctx.fillStyle = palette.ink;
  ctx.lineWidth = 4;
  for (const [align, text, at] of [
    ["right", "Happened before ◂", x - 14],
    ["left", "▸ Happened after", x + 14],
  ] as const) {
    ctx.textAlign = align;
    ctx.strokeText(text, at, layout.bottom - 8);
    ctx.fillText(text, at, layout.bottom - 8);
  }
  ctx.lineJoin = "miter";
}

/** Draws a label above a point, keeping it inside the diagram. */
function drawLabelAbove(
  ctx: DrawContext,
  { layout, palette, scene }: View,
  label: string,
  x: number,
  y: number,
): void {
  const text = named(scene, label);
  const font = `500 12px ${palette.text}`;
  ctx.font = font;
  const width = Math.ceil(ctx.measureText(text).width) + 14;
  const left = Math.max(layout.left - 8, Math.min(layout.right - width, x - width / 2));
  const above = y - 26 >= 0 ? y - 26 : y + 22;
  const box = { x: Math.round(left), y: Math.round(above), width, height: 22 };
  drawLabel(ctx, palette, box, text, { font, ink: palette.ink, edge: palette.act, round: 6 });
}
