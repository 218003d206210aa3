/** Lays out a tree of blocks, with a column for each height and a row for each branch. */
import type { TreeBlock } from "../../../../worker/messages/frame.ts";

export interface Placed {
  readonly block: TreeBlock;
  readonly column: number;
  readonly row: number;
}

export interface TreeLayout {
  readonly placed: readonly Placed[];
  readonly columns: number;
  readonly rows: number;
  /** The number of older blocks in the chain that are omitted to the left of the first column. */
  readonly before: number;
}

/** Lays out the most recent blocks in at most `room` columns. */
export function layOut(blocks: readonly TreeBlock[], room: number): TreeLayout {
  const heights = blocks.map(({ height }) => height);
  const first = Math.max(Math.min(...heights), Math.max(...heights) - room + 1);
  const rows = rowsOf(blocks);
  const shown = blocks.filter(({ height }) => height >= first);
  // Omit rows that are empty in the visible columns.
  const used = [...new Set(shown.map(({ id }) => rows.get(id)!))].toSorted((a, b) => a - b);
  return {
    placed: shown.map((block) => ({
      block,
      column: block.height - first,
      row: used.indexOf(rows.get(block.id)!),
    })),
    columns: Math.max(...heights) - first + 1,
    rows: used.length,
    before: Math.max(0, first - 1),
  };
}

/**
 * Assigns each block to a row of the drawing. A block's first child stays in the same row. Every other child starts a
 * branch in the next row that has room for it. A secret branch always starts a new row.
 */
function rowsOf(blocks: readonly TreeBlock[]): ReadonlyMap<string, number> {
  const known = new Set(blocks.map(({ id }) => id));
  const onTop = (id: string): readonly TreeBlock[] => blocks.filter(({ parent }) => parent === id);
  const taken = new Set<string>();
  const rows = new Map<string, number>();
  const straightOn = ({ id, state }: TreeBlock): TreeBlock | undefined => {
    const [first] = onTop(id);
    return first?.state === "open" && state !== "open" ? undefined : first;
  };
  const begin = (start: TreeBlock, from: number): void => {
    const branch: TreeBlock[] = [];
    for (let block: TreeBlock | undefined = start; block; block = straightOn(block))
      branch.push(block);
    // Also require the cell to the left of the branch to be empty, so that the branch doesn't look like the
    // continuation of another one.
    const columns = [start.height - 1, ...branch.map(({ height }) => height)];
    let row = from;
    while (columns.some((column) => taken.has(`${column} ${row}`))) row++;
    for (const { id, height } of branch) {
      rows.set(id, row);
      taken.add(`${height} ${row}`);
    }
    for (const block of branch)
      for (const other of onTop(block.id)) if (other !== straightOn(block)) begin(other, row + 1);
  };
  for (const block of blocks)
    if (block.parent === null || !known.has(block.parent)) begin(block, 0);
  return rows;
}

/** Returns the IDs of the blocks on the longest public branch, or on all such branches if there is a tie. */
export function longest(blocks: readonly TreeBlock[]): ReadonlySet<string> {
  const open = blocks.filter(({ state }) => state === undefined);
  const top = Math.max(...open.map(({ height }) => height));
  const found = new Set(open.flatMap(({ id, height }) => (height === top ? [id] : [])));
  for (const { id, parent } of open.toSorted((a, b) => b.height - a.height))
    if (found.has(id) && parent !== null) found.add(parent);
  return found;
}
