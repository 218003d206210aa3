/** Finds the badge or cell under the pointer, along with its explanation. */
import type { NodeFrame } from "../../worker/messages/frame.ts";
import type { DrawContext } from "./draw-context.ts";
import { LEAST_WITH_CELLS, placeCells } from "./cells.ts";
import type { Palette } from "./colors.ts";
import type { Box, Point } from "./geometry.ts";
import type { Layout, Spot } from "./layout.ts";
import { badgeBox } from "./nodes.ts";

export interface Sign extends Box {
  readonly means: string;
}

/** The hit-test margin around a badge or cell, in pixels. */
const BESIDE = 2;

export function signAt(
  at: Point,
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  nodes: ReadonlyMap<string, NodeFrame>,
): Sign | null {
  if (layout.crowd) return null;
  for (const spot of layout.spots.values()) {
    const frame = nodes.get(spot.id);
    const sign =
      frame && signsOf(ctx, palette, spot, frame).find((candidate) => isIn(candidate, at));
    if (sign) return sign;
  }
  return null;
}

function signsOf(
  ctx: DrawContext,
  palette: Palette,
  spot: Spot,
  { view }: NodeFrame,
): readonly Sign[] {
  const cells = spot.r < LEAST_WITH_CELLS ? [] : placeCells(ctx, palette, spot, view.cells);
  return [
    ...(view.badge
      ? [{ ...badgeBox(ctx, palette, spot, view.badge.text), means: view.badge.title }]
      : []),
    ...cells.map(({ cell, x, y, width, height }) => ({ x, y, width, height, means: cell.title })),
  ];
}

function isIn({ x, y, width, height }: Box, at: Point): boolean {
  return (
    at.x >= x - BESIDE &&
    at.x <= x + width + BESIDE &&
    at.y >= y - BESIDE &&
    at.y <= y + height + BESIDE
  );
}
