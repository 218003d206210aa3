/** Draws the row of small boxes (cells) under a node, which show data such as its log entries or stored values. */
import type { NodeFrame } from "../../worker/messages/frame.ts";
import { hatch, truncateText, type DrawContext } from "./draw-context.ts";
import { termColor, type Palette } from "./colors.ts";
import type { Box } from "./geometry.ts";
import type { NodePosition } from "./layout.ts";

type Cell = NodeFrame["view"]["cells"][number];

/**
 * The maximum number of data cells (such as log entries) drawn under a node. Extra cells are omitted from the start.
 */
const MAX_CELLS = 8;
/** The minimum node radius, in pixels, at which data cells (such as log entries) are drawn under the node. */
export const MIN_RADIUS_FOR_CELLS = 11;

interface PlacedCell extends Box {
  readonly cell: Cell;
  readonly text: string;
}

/**
 * Lays out a node's data cells (such as log entries) in a row below it, omitting any that don't fit. Also sets their
 * font on `ctx`.
 */
export function placeCells(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  cells: readonly Cell[],
): readonly PlacedCell[] {
  const high = Math.max(13, position.r * 0.45);
  const gap = Math.max(1.5, position.r * 0.05);
  const size = Math.max(10, high * 0.64);
  ctx.font = `700 ${size}px ${palette.text}`;
  const fit = (getText: (cell: Cell) => string, room: number) => {
    const shown: { readonly cell: Cell; readonly text: string; readonly width: number }[] = [];
    let total = 0;
    for (const cell of cells.slice(-MAX_CELLS).toReversed()) {
      const text = truncateText(ctx, getText(cell), room * 0.62);
      const width = Math.max(high, ctx.measureText(text).width + high * 0.5);
      if (shown.length > 0 && total + width + gap > room) break;
      shown.unshift({ cell, text, width });
      total += width + gap;
    }
    return { shown, total };
  };
  // Show each cell's value after its name only if all the cells still fit in the row. Otherwise, show only the names.
  const whole = cells.some(({ value }) => value !== undefined)
    ? fit(({ text, value = "" }) => `${text} ${value}`.trim(), position.r * 4.4)
    : null;
  const { shown, total } =
    whole?.shown.length === cells.length
      ? whole
      : fit(({ text }) => text, Math.max(position.r * 3.5, 104));
  const top = position.y + position.ring + Math.max(5, position.r * 0.17);
  const dots = shown.length < cells.length ? high * 0.7 : 0;
  let next = position.x - (total - gap + dots) / 2 + dots;
  return shown.map(({ cell, text, width }) => {
    const x = next;
    next += width + gap;
    return { cell, text, x, y: top, width, height: high };
  });
}

/** Draws a node's row of data cells. Returns how far the row extends below the node's timer ring, in pixels. */
export function drawCells(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  cells: readonly Cell[],
  down: boolean,
): number {
  const placed = placeCells(ctx, palette, position, cells);
  const { font } = ctx;
  const [{ x, y, height } = { x: 0, y: 0, height: 0 }] = placed;
  const write = (text: string, at: number, low = 0): void => {
    ctx.font = font;
    ctx.textAlign = "center";
    ctx.textBaseline = "middle";
    ctx.fillText(text, at, y + height / 2 + low);
  };
  if (placed.length < cells.length) {
    ctx.fillStyle = palette.ink3;
    write("…", x - height * 0.35 - Math.max(1.5, position.r * 0.05));
  }
  const round = Math.max(2, height * 0.16);
  for (const one of placed) {
    drawCell(ctx, palette, one, round, one.cell, down);
    ctx.fillStyle =
      one.cell.settled && !down ? termColor(palette, one.cell.epoch).ink : palette.ink;
    write(one.text, one.x + one.width / 2, height * 0.04);
  }
  return y + height - position.y - position.ring;
}

function drawCell(
  ctx: DrawContext,
  palette: Palette,
  box: Box,
  round: number,
  cell: Cell,
  down: boolean,
): void {
  const color = termColor(palette, cell.epoch);
  ctx.beginPath();
  ctx.roundRect(box.x, box.y, box.width, box.height, round);
  // Settled cells (such as committed log entries) are solid, and the others are outlined and hatched. All the cells of
  // a crashed node are faint.
  ctx.fillStyle = cell.settled && !down ? color.fill : color.faint;
  ctx.fill();
  if (!cell.settled) {
    ctx.save();
    ctx.beginPath();
    ctx.roundRect(box.x, box.y, box.width, box.height, round);
    ctx.clip();
    ctx.globalAlpha = 0.4;
    hatch(ctx, box, Math.max(4, box.height * 0.3), color.fill, 1);
    ctx.restore();
  }
  if (!cell.settled || down) {
    ctx.beginPath();
    ctx.roundRect(box.x + 0.75, box.y + 0.75, box.width - 1.5, box.height - 1.5, round);
    ctx.strokeStyle = color.edge;
    ctx.lineWidth = 1.5;
    if (!cell.settled) ctx.setLineDash([3, 2]);
    ctx.stroke();
    ctx.setLineDash([]);
  }
  if (cell.conflict === true) {
    ctx.beginPath();
    ctx.roundRect(box.x - 1.5, box.y - 1.5, box.width + 3, box.height + 3, round + 1.5);
    ctx.strokeStyle = palette.broken;
    ctx.lineWidth = 2;
    ctx.stroke();
    // Add a folded corner so that color isn't the only sign of a conflict.
    const fold = box.height * 0.42;
    ctx.beginPath();
    ctx.moveTo(box.x + box.width + 1.5 - fold, box.y - 1.5);
    ctx.lineTo(box.x + box.width + 1.5, box.y - 1.5);
    ctx.lineTo(box.x + box.width + 1.5, box.y - 1.5 + fold);
    ctx.closePath();
    ctx.fillStyle = palette.broken;
    ctx.fill();
  }
}
