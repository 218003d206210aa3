/** Finds the node badge or data cell (such as a log entry) under the pointer, and the tooltip text that explains it. */
import type { NodeFrame } from "../../worker/messages/frame.ts";
import type { DrawContext } from "./draw-context.ts";
import { MIN_RADIUS_FOR_CELLS, placeCells } from "./cells.ts";
import type { Palette } from "./colors.ts";
import type { Box, Point } from "./geometry.ts";
import type { Layout, NodePosition } from "./layout.ts";
import { badgeBox } from "./nodes.ts";

export interface Sign extends Box {
  readonly description: string;
}

/** The hit-test margin around a badge or cell, in pixels. */
const HIT_MARGIN = 2;

export function signAt(
  at: Point,
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  nodes: ReadonlyMap<string, NodeFrame>,
): Sign | null {
  if (layout.largeCluster) return null;
  for (const position of layout.positions.values()) {
    const frame = nodes.get(position.id);
    const sign = frame && signsOf(ctx, palette, position, frame).find((box) => isIn(box, at));
    if (sign) return sign;
  }
  return null;
}

function signsOf(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  { view }: NodeFrame,
): readonly Sign[] {
  const cells =
    position.r < MIN_RADIUS_FOR_CELLS ? [] : placeCells(ctx, palette, position, view.cells);
  return [
    ...(view.badge
      ? [{ ...badgeBox(ctx, palette, position, view.badge.text), description: view.badge.title }]
      : []),
    ...cells.map(({ cell, x, y, width, height }) => ({
      x,
      y,
      width,
      height,
      description: cell.title,
    })),
  ];
}

function isIn({ x, y, width, height }: Box, at: Point): boolean {
  return (
    at.x >= x - HIT_MARGIN &&
    at.x <= x + width + HIT_MARGIN &&
    at.y >= y - HIT_MARGIN &&
    at.y <= y + height + HIT_MARGIN
  );
}
