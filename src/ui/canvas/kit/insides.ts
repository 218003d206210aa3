/** Draws what is stored in a node or piles up at it: rows, cells, threads, and its queue. */
import type { NodeFrame, Parts } from "../../../worker/messages/frame.ts";
import { inkColor } from "../colors.ts";
import { grow, type Box } from "../geometry.ts";
import type { Pen } from "./pen.ts";

type Row = NonNullable<Parts["rows"]>[number];

export function rowText({ key, value, text }: Row): string {
  return text ?? (key === undefined ? value : `${key} = ${value}`);
}

/** Draws up to `count` rows. With `placeholders`, an unused row is an empty slot, as in an empty cache. */
export function drawRows(
  pen: Pen,
  slot: Box,
  rows: readonly Row[],
  {
    count,
    down,
    placeholders,
    outside,
  }: { count: number; down: boolean; placeholders: boolean; outside: boolean },
): void {
  const step = slot.height / count;
  const height = step - (step > 24 ? 4 : 2);
  const shown = rows.length > count && count > 1 ? rows.slice(0, count - 1) : rows.slice(0, count);
  const lines = placeholders ? count : Math.max(1, Math.min(count, rows.length));
  for (let i = 0; i < lines; i++) {
    const row = shown[i];
    const y = slot.y + ((outside ? 0 : (count - lines) / 2) + i) * step + 1;
    const box = { x: slot.x, y, width: slot.width - (row?.expires === undefined ? 0 : 24), height };
    if (row?.roster) {
      drawRoster(pen, box, row.roster);
      if (outside) pen.plates.push({ ...box, x: box.x - 3, width: box.width + 6 });
      pen.sign(box, row.title ?? rowText(row));
    } else if (row) {
      const text = rowText(row);
      const size = height > 22 && pen.measure(text, { size: 15 }) < box.width - 8 ? 15 : 13;
      pen.chip(box, text, down ? undefined : row.value, { pending: row.pending === true, size });
      if (outside) pen.plates.push(box);
      if (row.conflict) drawConflict(pen, box);
      pen.sign(box, row.title ?? text);
      if (row.expires === undefined) continue;
      const color = inkColor(pen.palette, row.value).edge;
      pen.dials.push({
        x: slot.x + slot.width - 10,
        y: y + height / 2,
        r: 7,
        color,
        shows: { countdown: row.expires },
      });
    } else if (rows.length > count) {
      pen.text(`${rows.length - shown.length} more`, 0, y + height / 2, {
        weight: 500,
        color: pen.palette.ink2,
      });
    } else if (!outside || placeholders) pen.vacancy(box, 7);
  }
}

/** Outlines a box in red. The folded corner is there so that color isn't the only cue. */
export function drawConflict(pen: Pen, box: Box): void {
  const { broken } = pen.palette;
  pen.rect(grow(box, 1), 5, { stroke: broken });
  pen.at({ x: box.x + box.width + 2, y: box.y - 2 }, 1, () =>
    pen.path("M-8 0 L0 0 L0 8 Z", { fill: broken }),
  );
}

const CELL_STEP = 22;
const CELL_GAP = 2;

/** Draws as many of the last cells as fit, in lines. Cells show their values too if all of them still fit. */
export function drawCells(
  pen: Pen,
  slot: Box,
  cells: NodeFrame["view"]["cells"],
  down: boolean,
): void {
  const count = Math.round(slot.height / CELL_STEP);
  const flow = (from: number, values: boolean) => {
    const lines: { cell?: (typeof cells)[number]; text: string; width: number }[][] = [[]];
    let used = 0;
    const items = cells.slice(from).map((cell) => {
      const text = values ? `${cell.text} ${cell.value ?? ""}`.trim() : cell.text;
      const max = slot.width - (from > 0 ? 14 : 0);
      return { cell, text, width: Math.min(max, Math.max(17, pen.measure(text) + 8)) };
    });
    for (const item of from > 0 ? [{ text: "…", width: 12 }, ...items] : items) {
      if (used > 0 && used + item.width > slot.width) [used] = [0, lines.push([])];
      lines.at(-1)!.push(item);
      used += item.width + CELL_GAP;
    }
    return lines;
  };
  let from = Math.max(0, cells.length - count * 6);
  let lines = flow(from, true);
  while (lines.length > count && from < cells.length) lines = flow(from++, false);
  lines.forEach((line, i) => {
    const y = slot.y + (i + (count - lines.length) / 2) * CELL_STEP + 1;
    const total = line.reduce((sum, { width }) => sum + width + CELL_GAP, -CELL_GAP);
    let x = slot.x + (slot.width - total) / 2;
    for (const { cell, text, width } of line) {
      const box = { x, y, width, height: CELL_STEP - 3 };
      x += width + CELL_GAP;
      if (!cell) {
        pen.text(text, box.x + width / 2 - 1, y + 9, { weight: 500, color: pen.palette.ink3 });
        continue;
      }
      pen.sign(box, cell.title);
      pen.plates.push(box);
      pen.chip(box, text, cell.epoch, { pending: !cell.settled, faded: down });
      if (cell.conflict) drawConflict(pen, box);
    }
  });
}

const ROSTER_TINTS = { plain: 0.08, good: 0.36, warning: 1, bad: 1 };

/** IDs such as n1 and n2 all start alike, so their last digit stands for them. */
const initialOf = (name: string): string => /\d$/.exec(name)?.[0] ?? name.charAt(0);

/** Draws a strip of initials. Healthy members are pale, so that a warning or the cross of a bad one stands out. */
function drawRoster(pen: Pen, box: Box, roster: NonNullable<Row["roster"]>): void {
  const { surface, ink } = pen.palette;
  // The strip reaches into the body's padding, so that each initial has room.
  const step = (box.width + 6) / roster.length;
  const cells = roster.map((member, i) => ({ ...member, x: box.x - 3 + (i + 0.5) * step }));
  for (const { severity, x } of cells) {
    const color = pen.colorOf(severity);
    const fill = pen.tint(color, ROSTER_TINTS[severity]);
    pen.rect({ ...box, x: x - step / 2 + 0.3, width: step - 0.6 }, 2, { fill });
  }
  const y = box.y + box.height / 2;
  for (const { name, severity, x } of cells)
    if (severity === "bad") pen.cross(x, y, 3, surface, 1.8);
    else
      pen.text(initialOf(name), x, y, {
        weight: 600,
        color: severity === "warning" ? surface : ink,
      });
}

const BULKHEAD = 12;

/** Draws each thread as a square in the color of the request that holds it, with a wall between two pools. */
export function drawThreads(pen: Pen, slot: Box, pools: NonNullable<Parts["threads"]>): void {
  const { palette } = pen;
  const walls = (pools.length - 1) * BULKHEAD;
  const columnsAt = (rows: number) =>
    pools.reduce((sum, { size }) => sum + Math.ceil(size / rows), 0);
  const stepAt = (rows: number) =>
    Math.min(25, slot.height / rows, (slot.width + 6 - walls) / columnsAt(rows));
  let rows = 1;
  for (let more = 2; more <= 16; more++) if (stepAt(more) > stepAt(rows)) rows = more;
  const step = stepAt(rows);
  const top = slot.y + (slot.height - rows * step) / 2;
  let left = slot.x + (slot.width - columnsAt(rows) * step - walls) / 2;
  pools.forEach(({ size, busy }, index) => {
    if (index > 0) {
      pen.rect({ x: left + 3, y: slot.y - 4, width: 6, height: slot.height + 7 }, 2, {
        fill: palette.edge,
      });
      left += BULKHEAD;
    }
    const columns = Math.ceil(size / rows);
    for (let i = 0; i < size; i++) {
      const cell = {
        x: left + (i % columns) * step,
        y: top + Math.floor(i / columns) * step,
        width: step,
        height: step,
      };
      const holder = busy[i];
      pen.rect(
        grow(cell, -step * 0.1),
        step / 5,
        holder === undefined
          ? { fill: palette.sunken, stroke: palette.hairline, width: 1.2 }
          : { fill: inkColor(palette, holder).fill },
      );
    }
    left += columns * step;
  });
  pen.sign(slot, describeThreads(pools));
}

export function describeThreads(pools: NonNullable<Parts["threads"]>): string {
  return pools.map(({ size, busy }) => `${busy.length} of ${size} threads busy`).join(" and ");
}

/** Draws a queue whose front touches the body. `capacity` items fill the lane, and a longer queue turns it red. */
export function drawQueue(
  pen: Pen,
  slot: Box,
  { length, items }: NonNullable<Parts["queue"]>,
  capacity: number,
): void {
  const { palette } = pen;
  const front = slot.x + slot.width - 1;
  const over = length > capacity;
  const lane = { ...slot, height: 28 };
  const step = (slot.width - 4) / capacity;
  // The rails grow with the queue, and the link runs on up to its last item.
  const back = Math.max(slot.x, front - length * step - 16);
  if (length === 0) return;
  const last = Math.max(slot.x, front - length * step - 4);
  pen.plate({ ...lane, x: last, width: front - last });
  pen.path(
    `M${back} ${slot.y} L${front} ${slot.y} M${back} ${slot.y + 28} L${front} ${slot.y + 28}`,
    { stroke: over ? palette.broken : palette.edge },
  );
  // Items that would be thinner than 3 px are merged into wider bars.
  const group = Math.ceil(3 / step);
  for (let i = 0; i < Math.min(length, capacity); i += group) {
    const span = Math.min(group, length - i, capacity - i) * step;
    const width = step >= 3 ? span * 0.72 : span + 0.5;
    const fill = inkColor(palette, items[i % items.length]).fill;
    pen.rect(
      { x: front - 2 - i * step - width, y: slot.y + 5, width, height: 18 },
      step >= 3 ? 2.5 : 0,
      { fill },
    );
  }
  pen.sign(lane, `${length} waiting`);
  const text = slot.width > 80 ? `${length} waiting` : String(length);
  pen.text(text, front - 8 - pen.measure(text) / 2, slot.y + 39, {
    weight: over ? 680 : 500,
    color: over ? palette.broken : palette.ink2,
    plate: true,
  });
}
