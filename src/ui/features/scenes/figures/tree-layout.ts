/** Where the blocks of a tree stand: in columns by height, each branch in a row of its own. Pure. */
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
  /** So many blocks of the chain stand before the first column. */
  readonly before: number;
}

/** Lays out the last blocks, as many columns of them as there is room for. */
export function layOut(blocks: readonly TreeBlock[], room: number): TreeLayout {
  const heights = blocks.map(({ height }) => height);
  const first = Math.max(Math.min(...heights), Math.max(...heights) - room + 1);
  const rows = rowsOf(blocks);
  const shown = blocks.filter(({ height }) => height >= first);
  // Rows that are empty in these columns are left out.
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
 * The first block on another stands in its row; each other one begins the next row that is free as far as its branch goes. So does a branch
 * that is kept back, also before there is another.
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
    // One column more, so that it does not seem to go on from a branch that has ended there.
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

/** The blocks of the longest branch that is known to all; of several where they are equally long. */
export function longest(blocks: readonly TreeBlock[]): ReadonlySet<string> {
  const open = blocks.filter(({ state }) => state === undefined);
  const top = Math.max(...open.map(({ height }) => height));
  const found = new Set(open.flatMap(({ id, height }) => (height === top ? [id] : [])));
  for (const { id, parent } of open.toSorted((a, b) => b.height - a.height))
    if (found.has(id) && parent !== null) found.add(parent);
  return found;
}
