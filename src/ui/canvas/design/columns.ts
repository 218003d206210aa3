/**
 * Turns seats into positions. The columns run left to right, and regions that share a column get separate rows. The
 * code works as if the canvas were in landscape, and turns its boxes for a portrait one.
 */
import type { Box, Point } from "../geometry.ts";
import type { Block, Level } from "./blocks.ts";
import { regionAround } from "./packing.ts";
import type { Seats } from "./seats.ts";

/** The least and the most space between two columns, and between two blocks of a column, in px. */
const COLUMN_GAP = { least: 12, most: 120 };
const BLOCK_GAP = { least: 2, most: 28 };

/** The kinds that stand between the users and the services. */
const FRONT: ReadonlySet<string> = new Set(["users", "cdn", "gateway", "balancer"]);

/** The blocks that stand above each other in one column and one row. Row -1 spans all the others. */
interface Cell {
  readonly row: number;
  readonly stack: readonly Block[];
}

/** The blocks of one region, or the blocks of one column that are in no region. */
interface Group {
  readonly first: number;
  readonly last: number;
  readonly blocks: readonly Block[];
}

/** Returns the center of each block by its key, and whether they all fit in the area. If not, they're squeezed into it. */
export function inColumns(
  blocks: readonly Block[],
  seats: Seats,
  canvasArea: Box,
  { columns: style, scale }: Level,
  turned: boolean,
): { readonly centers: Map<string, Point>; readonly fits: boolean } {
  const turn = (box: Box): Box =>
    turned ? { x: box.y, y: box.x, width: box.height, height: box.width } : box;
  const area = turn(canvasArea);
  const seatOf = ({ component }: Block) => seats.get(component.name)!;
  const extentOf = (block: Block): Box => turn(block.extent);
  const margin = turn(regionAround([{ x: 0, y: 0, width: 0, height: 0 }], scale));
  const heightOf = (stack: readonly Block[], gap: number): number =>
    stack.reduce((sum, block) => sum + extentOf(block).height + gap, -gap);
  const sorted = blocks.toSorted((a, b) => seatOf(a).rank - seatOf(b).rank);
  const columns = [...new Set(blocks.map((block) => seatOf(block).column))].sort((a, b) => a - b);
  const rows = rowsOf(sorted, (block) => seatOf(block).column);
  const isBoxed = (block: Block): boolean => block.region !== null;
  const paddings = rows.map((row) => (row.some(isBoxed) ? margin.height + 6 * scale : 0));

  const roomIn = (row: number): number =>
    row < 0 ? area.height : area.height / rows.length - paddings[row]!;
  const wraps = style === "wrapped" || style === "folded";
  const separate: Cell[][] = columns.flatMap((column) => {
    const own = sorted.filter((block) => seatOf(block).column === column);
    const rowOf = (block: Block) => rows.findIndex((row) => row.includes(block));
    const cells = [...new Set(own.map(rowOf))].map((row) => {
      const stacks: Block[][] = [[]];
      for (const block of own.filter((other) => rowOf(other) === row)) {
        const stack = stacks.at(-1)!;
        const isFull =
          stack.length > 0 && heightOf([...stack, block], BLOCK_GAP.least) > roomIn(row);
        if (wraps && isFull) stacks.push([block]);
        else stack.push(block);
      }
      return { row, stacks };
    });
    return Array.from({ length: Math.max(...cells.map(({ stacks }) => stacks.length)) }, (_, i) =>
      cells.flatMap(({ row, stacks }) => (stacks[i] ? { row, stack: stacks[i] } : [])),
    );
  });

  const slices = folded(separate, ({ row, stack }) => {
    const isFront = turned && wraps && stack.every(({ component }) => FRONT.has(component.kind));
    const gap = (isFront ? BLOCK_GAP.least : BLOCK_GAP.most) * scale;
    return (isFront || style === "folded") && heightOf(stack, gap) <= roomIn(row);
  });

  const thickness = (row: number, gap: number): number =>
    Math.max(0, ...slices.flat().map((cell) => (cell.row === row ? heightOf(cell.stack, gap) : 0)));
  const rowsHeight = (gap: number): number =>
    paddings.reduce((sum, padding, row) => sum + padding + thickness(row, gap), 0);
  const heightAt = (gap: number): number => Math.max(rowsHeight(gap), thickness(-1, gap));
  const gap = [BLOCK_GAP.most, 12].find((one) => heightAt(one) <= area.height) ?? BLOCK_GAP.least;
  const height = Math.max(area.height, heightAt(gap));
  const spare = rows.length > 1 ? Math.min(24, (height - rowsHeight(gap)) / rows.length) : 0;
  let top = (height - rowsHeight(gap) - spare * (rows.length - 1)) / 2;
  const bands = paddings.map((padding, row) => {
    const band = {
      y: top + (padding > 0 ? 3 * scale - margin.y : 0),
      height: thickness(row, gap),
    };
    top += padding + band.height + spare;
    return band;
  });

  const reaches = slices.map((slice) => {
    const members = slice.flatMap(({ stack }) => stack);
    const boxed = members.some(isBoxed);
    const extents = members.map(extentOf);
    return {
      before: Math.max(...extents.map(({ x }) => -x)) - (boxed ? margin.x : 0),
      after: Math.max(...extents.map(({ x, width }) => x + width)) + (boxed ? 6 * scale : 0),
    };
  });
  const solid = reaches.reduce((sum, { before, after }) => sum + before + after, 0);
  const gaps = Math.max(1, slices.length - 1);
  const least = COLUMN_GAP.least * scale;
  const step = Math.max(least, Math.min(COLUMN_GAP.most, (area.width - solid) / (gaps + 0.5)));
  const used = solid + step * (slices.length - 1);
  const width = Math.max(area.width, used);

  const centers = new Map<string, Point>();
  let left = (width - used) / 2;
  slices.forEach((slice, i) => {
    const x = area.x + ((left + reaches[i]!.before) * area.width) / width;
    left += reaches[i]!.before + reaches[i]!.after + step;
    for (const { row, stack } of slice) {
      const band = bands[row] ?? { y: 0, height };
      const total = heightOf(stack, gap);
      const [first, last] = [extentOf(stack[0]!), extentOf(stack.at(-1)!)];
      // Centering the bodies instead of the extents keeps the wires of a plain chain straight.
      const middle = (total - first.y - last.y - last.height) / 2;
      let y = band.y + Math.max(0, Math.min(band.height - total, band.height / 2 - middle));
      for (const block of stack) {
        const across = area.y + ((y - extentOf(block).y) * area.height) / height;
        centers.set(block.key, turned ? { x: across, y: x } : { x, y: across });
        y += extentOf(block).height + gap;
      }
    }
  });
  return { centers, fits: width === area.width && height === area.height };
}

/** Joins each column that has a single block with the next one, if `allows` accepts the result. The chain snakes back and forth. */
function folded(columns: readonly Cell[][], allows: (joined: Cell) => boolean): Cell[][] {
  const result: Cell[][] = [];
  const chains = new Set<Cell[]>();
  columns.forEach((column, i) => {
    const [last, next] = [result.at(-1)?.[0], column[0]!];
    const isChain = columns[i - 1]?.flatMap(({ stack }) => stack).length === 1;
    const joined = last && { ...last, stack: [...last.stack, ...next.stack] };
    const isAlike = column.length === 1 && last?.row === next.row;
    const regions = new Set(joined?.stack.map(({ region }) => region));
    if (joined && isChain && isAlike && regions.size === 1 && allows(joined)) {
      result[result.length - 1] = [joined];
      chains.add(result.at(-1)!);
    } else result.push(column);
  });
  let isReversed = true;
  return result.map((column) => {
    isReversed = chains.has(column) ? !isReversed : true;
    const [cell] = column;
    return chains.has(column) && isReversed
      ? [{ ...cell!, stack: cell!.stack.toReversed() }]
      : column;
  });
}

/** Lists the blocks of each row. A block that's in no region needs a row only if a region spans its column. */
function rowsOf(blocks: readonly Block[], columnOf: (block: Block) => number): Block[][] {
  const groupOf = (members: readonly Block[]): Group => ({
    first: Math.min(...members.map(columnOf)),
    last: Math.max(...members.map(columnOf)),
    blocks: members,
  });
  const meet = (a: Group, b: Group): boolean => a.first <= b.last && b.first <= a.last;
  const regions = [...new Set(blocks.flatMap(({ region }) => region ?? []))].map((name) =>
    groupOf(blocks.filter(({ region }) => region === name)),
  );
  const free = blocks.filter(({ region }) => region === null);
  const outside = [...new Set(free.map(columnOf))]
    .map((column) => groupOf(free.filter((block) => columnOf(block) === column)))
    .filter((group) => regions.some((region) => meet(region, group)));
  const rows: Group[][] = [];
  for (const group of [...regions, ...outside]) {
    const row = rows.find((others) => !others.some((other) => meet(other, group)));
    if (row) row.push(group);
    else rows.push([group]);
  }
  return rows.map((row) => row.flatMap((group) => group.blocks));
}
