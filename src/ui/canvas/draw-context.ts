/** Drawing primitives that the canvas modules share. */
import type { Box } from "./geometry.ts";
import type { Palette } from "./colors.ts";

export type DrawContext = CanvasRenderingContext2D;

/** Adds a regular polygon to the current path. `first` is the angle of its first corner, in radians. */
export function polygon(
  ctx: DrawContext,
  x: number,
  y: number,
  r: number,
  corners: number,
  first: number,
): void {
  for (let i = 0; i < corners; i++) {
    const angle = first + (i / corners) * 2 * Math.PI;
    const px = x + r * Math.cos(angle);
    const py = y + r * Math.sin(angle);
    if (i === 0) ctx.moveTo(px, py);
    else ctx.lineTo(px, py);
  }
  ctx.closePath();
}

/** Adds a full circle to the current path as a separate subpath. */
export function circle(ctx: DrawContext, x: number, y: number, r: number): void {
  ctx.moveTo(x + r, y);
  ctx.arc(x, y, r, 0, 2 * Math.PI);
}

/** Draws text in a small rounded box, as used for message names and the partition label. */
export function drawLabel(
  ctx: DrawContext,
  palette: Palette,
  box: Box,
  text: string,
  style: {
    readonly font: string;
    readonly ink: string;
    readonly edge: string;
    readonly round: number;
  },
): void {
  ctx.beginPath();
  ctx.roundRect(box.x + 0.5, box.y + 0.5, box.width - 1, box.height - 1, style.round);
  ctx.fillStyle = palette.raised;
  ctx.fill();
  ctx.strokeStyle = style.edge;
  ctx.lineWidth = 1;
  ctx.stroke();
  ctx.font = style.font;
  ctx.fillStyle = style.ink;
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  ctx.fillText(text, box.x + box.width / 2, box.y + box.height / 2 + 0.5);
}
