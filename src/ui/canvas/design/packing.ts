/** Moves boxes as little as possible so that they don't overlap. */
import { boxesOverlap, distance, placeBox, union, type Box, type Point } from "../geometry.ts";
import type { Block } from "./blocks.ts";

/** The space between a region's outline and its blocks, and the extra space for its label, in px. */
export const REGION_PADDING = { side: 6, label: 18 };
/** Keeps rounding errors from making boxes that touch count as overlapping. */
const SLACK = 0.01;

/** Returns the outline of a region whose blocks have these extents. */
export function regionAround(extents: readonly Box[], scale: number): Box {
  const [side, label] = [REGION_PADDING.side * scale, REGION_PADDING.label * scale];
  const { x, y, width, height } = union(extents);
  return {
    x: x - side,
    y: y - side - label,
    width: width + 2 * side,
    height: height + 2 * side + label,
  };
}

/** Returns the nearest position for a box that's inside the area and overlaps none of `taken`, or null if there is none. */
export function nearestFree(box: Box, taken: readonly Box[], area: Box): Box | null {
  const { width, height } = box;
  const options = (axis: "x" | "y", size: "width" | "height"): number[] => {
    const [low, high] = [area[axis], area[axis] + area[size] - box[size]];
    const beside = taken.flatMap((other) => [
      other[axis] - box[size] - SLACK,
      other[axis] + other[size] + SLACK,
    ]);
    return [Math.max(low, Math.min(high, box[axis])), ...beside]
      .filter((at) => at >= low && at <= high + SLACK)
      .sort((a, b) => Math.abs(a - box[axis]) - Math.abs(b - box[axis]));
  };
  const rows = options("y", "height");
  let best: Box | null = null;
  for (const x of options("x", "width"))
    for (const y of rows) {
      const moved = { x, y, width, height };
      if (best && distance(moved, box) >= distance(best, box)) break;
      if (!taken.some((other) => boxesOverlap(other, moved))) best = moved;
    }
  return best;
}

/** A block and where its center should be. */
export interface Hint {
  readonly block: Block;
  readonly at: Point;
}

/**
 * Returns the center of each block by its key, or null if they don't fit in the area. No two blocks overlap, and a
 * region's outline touches only its own blocks. Earlier hints take precedence, and regions come before other blocks.
 *
 * @param limit - How far a block can be pushed by others, in px.
 */
export function pack(
  hints: readonly Hint[],
  area: Box,
  scale: number,
  limit: number,
): Map<string, Point> | null {
  const settle = (boxes: readonly Box[], within: Box): Point[] | null => {
    const taken: Box[] = [];
    for (const box of boxes) {
      const [inside, free] = [nearestFree(box, [], within), nearestFree(box, taken, within)];
      if (!inside || !free || distance(inside, free) > limit) return null;
      taken.push(free);
    }
    return taken.map(({ x, y }, i) => ({ x: x - boxes[i]!.x, y: y - boxes[i]!.y }));
  };
  const shifted = ({ block, at }: Hint, by: Point): Hint => ({
    block,
    at: { x: at.x + by.x, y: at.y + by.y },
  });
  const extentOf = ({ block, at }: Hint): Box => placeBox(block.extent, at, 1);
  const margin = regionAround([{ x: 0, y: 0, width: 0, height: 0 }], scale);
  const inner = {
    x: area.x - margin.x,
    y: area.y - margin.y,
    width: area.width - margin.width,
    height: area.height - margin.height,
  };
  const units: { readonly box: Box; readonly members: readonly Hint[] }[] = [];
  for (const region of new Set(hints.flatMap(({ block }) => block.region ?? []))) {
    const own = hints.filter(({ block }) => block.region === region);
    const members = settle(own.map(extentOf), inner)?.map((by, i) => shifted(own[i]!, by));
    if (!members) return null;
    units.push({ box: regionAround(members.map(extentOf), scale), members });
  }
  for (const hint of hints)
    if (hint.block.region === null) units.push({ box: extentOf(hint), members: [hint] });
  const moves = settle(
    units.map(({ box }) => box),
    area,
  );
  const packed = moves?.flatMap((by, i) => units[i]!.members.map((hint) => shifted(hint, by)));
  return packed ? new Map(packed.map(({ block, at }) => [block.key, at])) : null;
}
