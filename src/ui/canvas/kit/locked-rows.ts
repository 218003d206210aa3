/** Draws a lock table: each row of a database, followed by the locks on it and the requests that wait for one. */
import { inkColor } from "../colors.ts";
import type { Box } from "../geometry.ts";
import { drawConflict, rowText } from "./insides.ts";
import { describeRowLock, type Row, type RowLock } from "./describe.ts";
import type { Pen } from "./pen.ts";

const GAP = 4;
const ICON_WIDTH = 14;

/** Draws up to `count` rows, from the top of the slot. */
export function drawLockedRows(
  pen: Pen,
  slot: Box,
  rows: readonly Row[],
  { count, down }: { count: number; down: boolean },
): void {
  const step = slot.height / count;
  const [width, height] = step > 24 ? [122, step - 4] : [100, step - 2];
  const top = slot.y + (Math.max(0, count - rows.length) * step) / 2 + 1;
  for (const [i, row] of rows.slice(0, count).entries()) {
    const box = { x: slot.x, y: top + i * step, width, height };
    const text = rowText(row);
    const size = height > 22 && pen.measure(text, { size: 15 }) < width - 8 ? 15 : 13;
    const state = { pending: row.pending === true, faded: true, size };
    pen.chip(box, text, down ? undefined : row.value, state);
    if (row.conflict) drawConflict(pen, box);
    pen.sign(box, row.title ?? text);
    drawLocks(pen, { ...box, x: box.x + width + GAP, width: slot.width - width - GAP }, row);
  }
}

/** Draws a row's locks from left to right. If their names don't fit, they show initials, and then lose their icons. */
function drawLocks(pen: Pen, area: Box, row: Row): void {
  const { locks = [] } = row;
  if (locks.length === 0) {
    const style = { align: "left", weight: 500, color: pen.palette.ink2 } as const;
    return pen.text("unlocked", area.x + GAP, area.y + area.height / 2, style);
  }
  const width = Math.min(90, (area.width + GAP) / locks.length - GAP);
  const icon = width < 42 ? 0 : ICON_WIDTH;
  for (const [i, lock] of locks.entries()) {
    const box = { ...area, x: area.x + i * (width + GAP), width };
    const y = box.y + box.height / 2;
    const color = lock.waiting ? pen.palette.ink : inkColor(pen.palette, lock.ink).ink;
    const max = width - icon - 2;
    const whole = `${lock.mode} ${lock.name}`;
    const text = pen.measure(whole) <= max ? whole : `${lock.mode} ${lock.name.charAt(0)}`;
    pen.chip(box, "", lock.ink, { pending: lock.waiting });
    pen.text(text, box.x + (width + icon) / 2, y, { color, max });
    if (icon > 0) pen.at({ x: box.x + 10, y }, 1, () => drawIcon(pen, lock, color));
    pen.sign(box, describeRowLock(row, lock));
  }
}

function drawIcon(pen: Pen, { waiting }: RowLock, color: string): void {
  if (waiting) return pen.path("M-4 -6 L4 -6 L-4 6 L4 6 Z", { stroke: color, width: 1.5 });
  pen.path("M-3 -1 L-3 -3 C-3 -7.5 3 -7.5 3 -3 L3 -1", { stroke: color, width: 1.6 });
  pen.rect({ x: -5, y: -1.5, width: 10, height: 7.5 }, 1.5, { fill: color });
}
