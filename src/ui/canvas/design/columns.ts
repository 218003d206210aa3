/**
 * Turns seats into positions. The columns run left to right, and regions that share a column get separate lanes. The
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

/** The blocks that stand above each other in one column and one lane. Lane -1 spans all the others. */
interface Cell {
  readonly lane: number;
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
  const lanes = lanesOf(sorted, (block) => seatOf(block).column);
  const isBoxed = (block: Block): boolean => block.region !== null;
  const paddings = lanes.map((lane) => (lane.some(isBoxed) ? margin.height + 6 * scale : 0));

  const roomIn = (lane: number): number =>
    lane < 0 ? area.height : area.height / lanes.length - paddings[lane]!;
  const wraps = style === "wrapped" || style === "folded";
  const separate: Cell[][] = columns.flatMap((column) => {
    const own = sorted.filter((block) => seatOf(block).column === column);
    const laneOf = (block: Block) => lanes.findIndex((lane) => lane.includes(block));
    const cells = [...new Set(own.map(laneOf))].map((lane) => {
      const stacks: Block[][] = [[]];
      for (const block of own.filter((other) => laneOf(other) === lane)) {
        const stack = stacks.at(-1)!;
        const isFull =
          stack.length > 0 && heightOf([...stack, block], BLOCK_GAP.least) > roomIn(lane);
        if (wraps && isFull) stacks.push([block]);
        else stack.push(block);
      }
      return { lane, stacks };
    });
    return Array.from({ length: Math.max(...cells.map(({ stacks }) => stacks.length)) }, (_, i) =>
      cells.flatMap(({ lane, stacks }) => (stacks[i] ? { lane, stack: stacks[i] } : [])),
    );
  });

  const slices = folded(separate, ({ lane, stack }) => {
    const isFront = turned && wraps && stack.every(({ component }) => FRONT.has(component.kind));
    const gap = (isFront ? BLOCK_GAP.least : BLOCK_GAP.most) * scale;
    return (isFront || style === "folded") && heightOf(stack, gap) <= roomIn(lane);
  });

  const thickness = (lane: number, gap: number): number =>
    Math.max(
      0,
      ...slices.flat().map((cell) => (cell.lane === lane ? heightOf(cell.stack, gap) : 0)),
    );
  const lanesHeight = (gap: number): number =>
    paddings.reduce((sum, padding, lane) => sum + padding + thickness(lane, gap), 0);
  const heightAt = (gap: number): number => Math.max(lanesHeight(gap), thickness(-1, gap));
  const gap = [BLOCK_GAP.most, 12].find((one) => heightAt(one) <= area.height) ?? BLOCK_GAP.least;
  const height = Math.max(area.height, heightAt(gap));
  const spare = lanes.length > 1 ? Math.min(24, (height - lanesHeight(gap)) / lanes.length) : 0;
  let top = (height - lanesHeight(gap) - spare * (lanes.length - 1)) / 2;
  const bands = paddings.map((padding, lane) => {
    const band = {
      y: top + (padding > 0 ? 3 * scale - margin.y : 0),
      height: thickness(lane, gap),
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
    for (const { lane, stack } of slice) {
      const band = bands[lane] ?? { y: 0, height };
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
    const isAlike = column.length === 1 && last?.lane === next.lane;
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

/** Lists the blocks of each lane. A block that's in no region needs a lane only if a region spans its column. */
function lanesOf(blocks: readonly Block[], columnOf: (block: Block) => number): Block[][] {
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
  const lanes: Group[][] = [];
  for (const group of [...regions, ...outside]) {
    const lane = lanes.find((others) => !others.some((other) => meet(other, group)));
    if (lane) lane.push(group);
    else lanes.push([group]);
  }
  return lanes.map((lane) => lane.flatMap((group) => group.blocks));
}
