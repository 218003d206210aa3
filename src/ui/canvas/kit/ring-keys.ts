/** Draws a hash ring's keys: as named chips if they are few and have room, and otherwise as dots. */
import type { Ring } from "../../../worker/messages/frame.ts";
import { termColor } from "../colors.ts";
import {
  boxAround,
  boxesOverlap,
  centerOf,
  grow,
  pointOnCircle,
  type Box,
  type Circle,
  type Point,
} from "../geometry.ts";
import type { Mark } from "../messages.ts";
import { bitmapOf } from "./emblems.ts";
import { DASHED, type Pen } from "./pen.ts";

type Key = Ring["keys"][number];
type IsFree = (box: Box) => boolean;

/** With more keys than this, only the requested key is named. */
const MAX_NAMED = 32;
/** The most keys that one message shows. */
const MAX_CARRIED = 24;
const DOT = { width: 11, height: 11 };

/** Returns the size of a chip, including the gap around it, or null if the keys are dots. */
function chipSize({ keys }: Ring, { r }: Circle) {
  if (keys.length > MAX_NAMED || r < 5 * keys.length) return null;
  if (keys.some(({ emblem }) => emblem)) {
    const side = r < 125 ? 24 : r < 190 ? 31 : 42;
    return { width: side, height: side };
  }
  // A chip has room for three characters, and widens for the longest label.
  const extra = Math.max(0, ...keys.map(({ label }) => label.length - 3));
  return r < Math.max(190, 10 * keys.length)
    ? { width: 30 + 7.5 * extra, height: 21 }
    : { width: 42 + 8 * extra, height: 28 };
}

/** Draws a key in its owner's color. It's hollow while unavailable, and pale if only other keys have moved. */
function drawKey(pen: Pen, ring: Ring, key: Key, cell: Box, named: boolean, pale = false): void {
  const { palette } = pen;
  const color = termColor(palette, ring.nodes.find(({ id }) => id === key.node)?.epoch);
  const box = grow(cell, cell.width > 6 ? -1.2 : -0.4);
  const fill = key.open ? palette.paper : pale ? pen.tint(color.fill, 0.25) : color.fill;
  const asked = named && key.id === ring.lookup?.key;
  const stroke = asked ? palette.ink : color.fill;
  const dash = key.open && named ? DASHED : undefined;
  pen.rect(box, 6, { fill, stroke, width: asked ? 2.2 : 1.2, dash });
  pen.sign(box, key.why);
  if (!named) return;
  const { x, y } = centerOf(box);
  const size = cell.height > 24 && cell.width > 31 ? 15 : 13;
  if (key.emblem) drawPicture(pen, key.emblem, box, pale || key.open === true);
  else pen.text(key.label, x, y, { size, color: key.open || pale ? palette.ink : color.ink });
  pen.plates.push(grow(cell, -0.1));
}

/** Draws a key's picture inside its chip, which becomes a frame in the owner's color. */
function drawPicture(pen: Pen, emblem: string, chip: Box, faded: boolean): void {
  const { ctx, palette } = pen;
  const bitmap = bitmapOf(emblem);
  if (!faded) pen.rect(grow(chip, -chip.width / 11), 4, { fill: palette.surface });
  if (!bitmap) return;
  const { x, y, width, height } = grow(chip, -chip.width / 8);
  ctx.save();
  ctx.globalAlpha = faded ? 0.4 : 1;
  ctx.imageSmoothingQuality = "high";
  ctx.drawImage(bitmap, x, y, width, height);
  ctx.restore();
}

/** Returns a function that tells whether a key stayed where it was while others moved. */
function stayed({ keys }: Ring): (key: Key) => boolean {
  const some = keys.some(({ moved }) => moved);
  return ({ moved }) => some && !moved;
}

/** Draws each key next to its position on the ring, joined to it by a line. */
export function drawKeysAround(pen: Pen, ring: Ring, circle: Circle, isFree: IsFree): void {
  const size = chipSize(ring, circle);
  const isPale = stayed(ring);
  const at = (inset: number, turn: number) =>
    pointOnCircle({ ...circle, r: circle.r - inset }, turn);
  const cells = new Map<Key, Box>();
  for (const key of ring.keys.toSorted((a, b) => a.at - b.at)) {
    if (!size && key.id !== ring.lookup?.key) continue;
    const { width, height } = size ?? {
      width: key.emblem ? 21 : 14 + 7 * key.label.length,
      height: 21,
    };
    const unit = pointOnCircle({ x: 0, y: 0, r: 1 }, key.at);
    const depth = Math.abs(unit.x) * width + Math.abs(unit.y) * height;
    const inset = (size ? 10 : 34) + depth / 2;
    const cell = [0, 0.25, 0.5, 1, 1.25, 2]
      .flatMap((row) =>
        [0, 6, -6, 13].map((side) => at(inset + row * depth, key.at + side / (6 * circle.r))),
      )
      .concat([0, -20, 20, -45, 45].map((side) => at(-inset - 6, key.at + side / (6 * circle.r))))
      .map((point) => boxAround(point, width, height))
      .find((box) => isFree(box) && ![...cells.values()].some((other) => boxesOverlap(box, other)));
    if (!cell) continue;
    cells.set(key, cell);
    const [from, to] = [at(3, key.at), centerOf(cell)];
    pen.path(`M${from.x} ${from.y} L${to.x} ${to.y}`, { stroke: pen.palette.ink3, width: 1.2 });
  }
  const side = circle.r < 70 || ring.keys.length > 300 ? 8 : DOT.width;
  ring.keys.forEach((key, i) => {
    // Dots alternate between two tracks, so that neighbors stay apart.
    const dot = boxAround(at(6 + side * (0.7 + (i % 2)), key.at), side, side);
    if (!cells.has(key) && isFree(dot)) drawKey(pen, ring, key, dot, false, isPale(key));
  });
  for (const [key, cell] of cells) drawKey(pen, ring, key, cell, true, isPale(key));
}

/** Draws each node's keys in a pile between the node and the middle. */
export function drawPiles(
  pen: Pen,
  ring: Ring,
  circle: Circle,
  isFree: IsFree,
  seats: ReadonlyMap<string, number>,
): void {
  const piles = [...seats].map(([id, seat]) => ({
    seat,
    keys: ring.keys.filter(({ node }) => node === id),
  }));
  const cellsOf = (size: typeof DOT, square: boolean) =>
    piles.flatMap(({ seat, keys }) => {
      const unit = pointOnCircle({ x: 0, y: 0, r: 1 }, seat);
      const most = square ? Math.ceil(Math.sqrt(keys.length)) : Math.abs(unit.x) > 0.9 ? 2 : 4;
      const columns = Math.min(keys.length, most);
      const [width, height] = [
        columns * size.width,
        Math.ceil(keys.length / columns) * size.height,
      ];
      const reach = (Math.abs(unit.x) * width + Math.abs(unit.y) * height) / 2;
      const center = pointOnCircle({ ...circle, r: circle.r - reach }, seat);
      const margin = 12.5 * (Math.abs(unit.x) + Math.abs(unit.y));
      const inward = { x: center.x - unit.x * margin, y: center.y - unit.y * margin };
      return gridAround(inward, keys.length, columns, size).map((cell, i) => ({
        key: keys[i]!,
        cell,
      }));
    });
  const size = chipSize(ring, circle);
  const chips = size && cellsOf(size, false);
  const named = chips?.every(
    ({ cell }, i) =>
      isFree(grow(cell, -2)) &&
      !chips.slice(0, i).some((other) => boxesOverlap(grow(cell, -1), other.cell)),
  );
  // A pile of one or two chips is easy to mistake for a neighbor's, so a line points to its node.
  const isSparse = piles.every(({ keys }) => keys.length <= 2);
  for (const { key, cell } of chips && named && isSparse ? chips : []) {
    const seat = seats.get(key.node)!;
    const [from, to] = [centerOf(cell), pointOnCircle({ ...circle, r: circle.r + 22 }, seat)];
    const { fill } = termColor(pen.palette, ring.nodes.find(({ id }) => id === key.node)?.epoch);
    pen.path(`M${from.x} ${from.y} L${to.x} ${to.y}`, { stroke: fill, width: 3 });
  }
  const largest = Math.max(1, ...piles.map(({ keys }) => keys.length));
  const room = circle.r * Math.min(0.45, 2.6 / seats.size);
  const side = Math.min(16, room / Math.ceil(Math.sqrt(largest)));
  const isPale = stayed(ring);
  for (const { key, cell } of chips && named ? chips : cellsOf({ width: side, height: side }, true))
    if (named || isFree(cell)) drawKey(pen, ring, key, cell, named === true, isPale(key));
}

function gridAround(center: Point, count: number, columns: number, size: typeof DOT): Box[] {
  const rows = Math.ceil(count / columns);
  return Array.from({ length: count }, (_, i) => ({
    x: center.x + ((i % columns) - columns / 2) * size.width,
    y: center.y + (Math.floor(i / columns) - rows / 2) * size.height,
    ...size,
  }));
}

/** The steps, in cells, that a key in flight tries when its own place is taken, from nearest to farthest. */
const DETOURS = Array.from({ length: 81 }, (_, i) => ({
  x: ((i % 9) - 4) / 2,
  y: Math.floor(i / 9) - 4,
})).toSorted((a, b) => Math.hypot(a.x, a.y * 0.7) - Math.hypot(b.x, b.y * 0.7));

/**
 * Draws the keys that are in flight, in place of the messages that carry them. Unless `occupied` is null, as it is
 * during playback, they step aside from those boxes and from each other.
 */
export function drawCarriedKeys(
  pen: Pen,
  ring: Ring,
  circle: Circle,
  marks: readonly Mark[],
  occupied: readonly Box[] | null,
): void {
  const size = chipSize(ring, circle);
  for (const mark of marks) {
    const keys = ring.keys.filter(({ carrier }) => carrier === mark.id).slice(0, MAX_CARRIED);
    const columns = Math.ceil(Math.sqrt(keys.length * (size ? 0.7 : 1)));
    gridAround(mark, keys.length, columns, size ?? DOT).forEach((own, i) => {
      const cell = DETOURS.map(({ x, y }) => ({
        ...own,
        x: own.x + x * own.width,
        y: own.y + y * own.height,
      })).find(
        (box) =>
          !occupied || ![...occupied, ...pen.plates].some((other) => boxesOverlap(box, other)),
      );
      // A key keeps its old owner's color until it arrives.
      if (cell) drawKey(pen, ring, { ...keys[i]!, node: mark.from, open: false }, cell, !!size);
    });
  }
}
