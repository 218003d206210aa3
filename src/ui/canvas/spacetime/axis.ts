/** Draws the time axis below the timelines, and the playhead across them. */
import type { DrawContext } from "../draw-context.ts";
import { ticks } from "d3";
import { timeToX } from "./layout.ts";
import type { View } from "./view.ts";

/** The space that each axis label needs, in pixels. */
const TICK_SPACING = 84;

/**
 * Formats a time as an axis label, such as `3.4 s`. The tick interval `step` determines the precision. Both arguments
 * are in simulated µs.
 */
export function formatAxisTime(time: number, step: number): string {
  if (step < 1_000) return `${Math.round(time)} µs`;
  if (step < 10_000 && time < 1_000_000) return `${Math.round(time / 1_000)} ms`;
  const digits = step >= 1_000_000 ? 0 : step >= 100_000 ? 1 : step >= 10_000 ? 2 : 3;
  return `${(time / 1_000_000).toFixed(digits)} s`;
}

export function drawAxis(ctx: DrawContext, view: View): void {
  const { layout, range, palette } = view;
  const count = Math.max(2, Math.floor((layout.right - layout.left) / TICK_SPACING));
  const marks = ticks(range.from, range.from + range.span, count);
  const step = (marks[1] ?? 1) - (marks[0] ?? 0);
  ctx.beginPath();
  for (const time of marks) {
    const x = Math.round(timeToX(layout, range, time)) + 0.5;
    ctx.moveTo(x, layout.top);
    ctx.lineTo(x, layout.bottom + 5);
  }
  ctx.strokeStyle = palette.lineSoft;
  ctx.lineWidth = 1;
  ctx.stroke();
  ctx.beginPath();
  ctx.moveTo(layout.left, layout.bottom + 0.5);
  ctx.lineTo(layout.right, layout.bottom + 0.5);
  ctx.strokeStyle = palette.line;
  ctx.stroke();
  ctx.font = `400 11px ${palette.mono}`;
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  ctx.fillStyle = palette.ink3;
  for (const time of marks) {
    const x = timeToX(layout, range, time);
    if (x > layout.right - 14) continue;
    ctx.fillText(formatAxisTime(time, step), Math.max(x, layout.left + 10), layout.bottom + 14);
  }
}

/** Dims everything to the right of the playhead. */
export function dimFuture(ctx: DrawContext, view: View): void {
  const { layout, range, palette, scene } = view;
  const x = Math.max(layout.left, timeToX(layout, range, scene.time));
  if (x >= layout.right) return;
  ctx.beginPath();
  ctx.rect(x, 0, layout.right - x, layout.bottom);
  ctx.fillStyle = palette.surface;
  ctx.globalAlpha = 0.58;
  ctx.fill();
  ctx.globalAlpha = 1;
}

export function drawPlayhead(ctx: DrawContext, view: View): void {
  const { layout, range, palette, scene } = view;
  const x = timeToX(layout, range, scene.time);
  if (x < layout.left - 1 || x > layout.right + 1) return;
  ctx.beginPath();
  ctx.moveTo(x, 2);
  ctx.lineTo(x, layout.bottom + 2);
  ctx.strokeStyle = palette.ink;
  ctx.lineWidth = 1.5;
  ctx.stroke();
  ctx.beginPath();
  ctx.moveTo(x, layout.bottom - 4);
  ctx.lineTo(x + 6, layout.bottom + 3);
  ctx.lineTo(x + 6, layout.bottom + 9);
  ctx.lineTo(x - 6, layout.bottom + 9);
  ctx.lineTo(x - 6, layout.bottom + 3);
  ctx.closePath();
  ctx.fillStyle = palette.ink;
  ctx.fill();
}
