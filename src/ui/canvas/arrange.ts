/** Turns position hints into positions at which no two footprints overlap. Lengths are in CSS pixels. */
import type { Box, Point } from "./geometry.ts";

export interface Item {
  /** The position that the node would like to have. */
  readonly hint: Point;
  /** The node's footprint, relative to its position. */
  readonly extent: Box;
  /** Keeps the node at its hint, so that the others make way. */
  readonly pinned?: boolean;
}

type MovingBox = Record<"x" | "y", number>;

const AXES = ["x", "y"] as const;
const ROUNDS = 80;
const MAX_ROWS = 10;
/** Limited stretching stops this far from the edge, which leaves room for an outline around the nodes. */
const EDGE = 20;

/**
 * Scales the hints along each axis until every footprint is inside `area`. With a `stretch` above 1, they're also
 * centered, and spread out by up to that factor.
 */
export function fitInto(items: readonly Item[], area: Box, stretch: number): Item[] {
  const fills = stretch === Infinity;
  const [xs, ys] = AXES.map((axis) => {
    const size = axis === "x" ? "width" : "height";
    const values = items.map(({ hint }) => hint[axis]);
    const [min, max] = [Math.min(...values), Math.max(...values)];
    if (stretch > 1 && items.length === 1)
      return items.map(({ extent }) => area[axis] + (area[size] - extent[size]) / 2 - extent[axis]);
    const outermost = (value: number) =>
      items.filter(({ hint }) => Math.abs(hint[axis] - value) < 1);
    const low = area[axis] + Math.max(...outermost(min).map(({ extent }) => -extent[axis]));
    const high =
      area[axis] +
      area[size] -
      Math.max(...outermost(max).map(({ extent }) => extent[axis] + extent[size]));
    if (max - min < 1) return values.map((value) => Math.max(low, Math.min(high, value)));
    const slack = (factor: number) => (high - low - (max - min) * factor) / 2;
    const spare = fills ? 0 : Math.max(0, slack(stretch), Math.min(slack(1), EDGE));
    const [from, to] =
      stretch > 1 ? [low + spare, high - spare] : [Math.max(low, min), Math.min(high, max)];
    return values.map((value) => from + ((value - min) / (max - min)) * Math.max(0, to - from));
  });
  return items.map((item, i) => ({ ...item, hint: { x: xs![i]!, y: ys![i]! } }));
}

/** Items whose hints are at most this far apart along an axis are meant to line up. */
const ALIGNED = 14;

/**
 * Pushes overlapping items apart until they are `gap` apart and inside `area`. Returns null if that fails.
 *
 * @param keepsLines Whether the items that share a row or a column move together, so that it stays straight.
 */
export function separate(
  items: readonly Item[],
  area: Box,
  gap: number,
  keepsLines = false,
): Point[] | null {
  if (items.some(({ extent }) => extent.width > area.width || extent.height > area.height))
    return null;
  const boxes = items.map(({ hint, extent, pinned = false }) => ({
    ...extent,
    x: hint.x + extent.x,
    y: hint.y + extent.y,
    pinned,
    /** The boxes that move with this one along each axis, which are its column and its row. */
    lines: { x: [] as MovingBox[], y: [] as MovingBox[] },
  }));
  // Each box joins the first row and column whose leading box has nearly the same hint, or else starts its own.
  for (const axis of AXES)
    for (const [i, box] of boxes.entries()) {
      const offset = (j: number): number => items[j]!.hint[axis] - items[i]!.hint[axis];
      const first = boxes.findIndex(
        (other, j) =>
          j === i ||
          (keepsLines && other.lines[axis][0] === other && Math.abs(offset(j)) <= ALIGNED),
      );
      box[axis] += offset(first);
      box.lines[axis] = boxes[first]!.lines[axis];
      box.lines[axis].push(box);
    }
  const move = (box: (typeof boxes)[number], axis: "x" | "y", by: number): void => {
    for (const other of box.lines[axis]) other[axis] += by;
  };
  for (let round = 0; round < ROUNDS; round++) {
    let moved = false;
    for (const box of boxes)
      for (const axis of AXES) {
        const size = axis === "x" ? "width" : "height";
        const inside = Math.max(
          area[axis],
          Math.min(area[axis] + area[size] - box[size], box[axis]),
        );
        // Moving a line can push another of its boxes out of the area.
        moved ||= keepsLines && Math.abs(inside - box[axis]) > 0.5;
        move(box, axis, inside - box[axis]);
      }
    for (const [i, a] of boxes.entries()) {
      for (let j = i + 1; j < boxes.length; j++) {
        const b = boxes[j]!;
        const dx = b.x + b.width / 2 - a.x - a.width / 2;
        const dy = b.y + b.height / 2 - a.y - a.height / 2;
        const both = a.pinned && b.pinned;
        const overX = (a.width + b.width) / 2 + (both ? 0 : gap) - Math.abs(dx);
        const overY = (a.height + b.height) / 2 + (both ? 0 : gap) - Math.abs(dy);
        if (overX <= 0.5 || overY <= 0.5) continue;
        if (both) return null;
        moved = true;
        // A pair that is still stuck after many rounds tries the axis with more room instead of the shorter way out.
        const stuck = round > ROUNDS / 3 && round % 8 === 0;
        const prefersX = stuck ? area.width > area.height * 1.3 : overX < overY;
        // Boxes in one row can only move apart sideways, and boxes in one column only vertically.
        const axis = a.lines.y === b.lines.y || (prefersX && a.lines.x !== b.lines.x) ? "x" : "y";
        const push =
          axis === "x" ? (overX + 1) * (dx < 0 ? -1 : 1) : (overY + 1) * (dy < 0 ? -1 : 1);
        const share = a.pinned ? 0 : b.pinned ? 1 : 0.5;
        move(a, axis, -push * share);
        move(b, axis, push * (1 - share));
      }
    }
    if (!moved)
      return boxes.map(({ x, y }, i) => ({ x: x - items[i]!.extent.x, y: y - items[i]!.extent.y }));
  }
  return null;
}

/**
 * Packs the items into rows, from the highest hint to the lowest, and spreads the rows over `area`. Returns null if
 * they don't fit.
 */
export function packRows(items: readonly Item[], area: Box, gap: number): Point[] | null {
  const widthOf = (row: readonly Item[]) => row.reduce((sum, { extent }) => sum + extent.width, 0);
  const above = (row: readonly Item[]) => Math.max(...row.map(({ extent }) => -extent.y));
  const heightOf = (row: readonly Item[]) =>
    above(row) + Math.max(...row.map(({ extent }) => extent.y + extent.height));
  const spareOf = (rows: readonly Item[][]) =>
    area.height - rows.reduce((sum, row) => sum + heightOf(row), 0);
  const rows = splitsOf(
    items.toSorted((a, b) => a.hint.y - b.hint.y),
    (row) => widthOf(row) + (row.length - 1) * gap <= area.width,
  ).findLast((split) => spareOf(split) >= (split.length - 1) * gap);
  if (!rows) return null;
  const spare = spareOf(rows);
  const points = new Map<Item, Point>();
  let y = area.y + (rows.length === 1 ? spare / 2 : 0);
  for (const row of rows) {
    const space = (area.width - widthOf(row)) / row.length;
    let x = area.x + space / 2;
    for (const item of row.toSorted((a, b) => a.hint.x - b.hint.x)) {
      points.set(item, { x: x - item.extent.x, y: y + above(row) });
      x += item.extent.width + space;
    }
    y += heightOf(row) + spare / (rows.length - 1);
  }
  return items.map((item) => points.get(item)!);
}

/**
 * Returns the best way to split sorted items into one row, two rows, and so on, where there is one. The best split
 * keeps items together whose hints are at similar heights.
 */
function splitsOf(sorted: readonly Item[], fits: (row: Item[]) => boolean): Item[][][] {
  type Split = { readonly rows: Item[][]; readonly cost: number } | undefined;
  const splits: Item[][][] = [];
  // `best[end]` is the best split of the first `end` items into the current number of rows.
  let best: Split[] = [{ rows: [], cost: 0 }];
  for (let count = 1; count <= Math.min(MAX_ROWS, sorted.length); count++) {
    const next: Split[] = [];
    best.forEach((before, start) => {
      for (let end = start + 1; before && end <= sorted.length; end++) {
        const row = sorted.slice(start, end);
        if (!fits(row)) break;
        const cost = before.cost + (row.at(-1)!.hint.y - row[0]!.hint.y) ** 2;
        if (cost < (next[end]?.cost ?? Infinity)) next[end] = { rows: [...before.rows, row], cost };
      }
    });
    best = next;
    const whole = best[sorted.length];
    if (whole) splits.push(whole.rows);
    if (whole?.cost === 0) break;
  }
  return splits;
}
