/**
 * Arranges a connected graph whose nodes are already assigned to columns, so that few edges cross and linked nodes are
 * level. This is the barycenter heuristic from Sugiyama, Tagawa, and Toda (1981).
 */

/** A place in a column, for a box or for an arrow that passes through. */
export interface Slot {
  readonly column: number;
  /** The space that the slot needs, in pixels. */
  readonly height: number;
  /** The slots that it's linked to, which are all in adjacent columns. */
  readonly linked: Slot[];
}

type Columns = readonly (readonly Slot[])[];

/** The heuristic can get stuck, so it starts over from up to this many slots. */
const STARTS = 24;
const SWEEPS = 6;
const LEVELING_ROUNDS = 40;

/** Returns the vertical center of each slot that's connected to `first`, in pixels from the top of the group. */
export function arrangeColumns(first: Slot): ReadonlyMap<Slot, number> {
  let best = { columns: [] as Columns, crossings: Infinity };
  for (const start of depthFirst(first).slice(0, STARTS)) {
    const slots = depthFirst(start);
    const count = Math.max(...slots.map(({ column }) => column)) + 1;
    let columns: Columns = Array.from({ length: count }, (_, i) =>
      slots.filter(({ column }) => column === i),
    );
    for (let i = 0; i <= SWEEPS && best.crossings > 0; i++) {
      const crossings = countCrossings(columns);
      if (crossings < best.crossings) best = { columns, crossings };
      columns = sweep(columns, i % 2 === 0 ? 1 : -1);
    }
  }
  return level(best.columns);
}

/** Lists the slots that are connected to `start`. Small branches come first, which keeps them next to their parent. */
function depthFirst(start: Slot, seen = new Set<Slot>()): Slot[] {
  if (seen.has(start)) return [];
  seen.add(start);
  const branches = start.linked.map((slot) => depthFirst(slot, seen));
  return [start, ...branches.toSorted((a, b) => a.length - b.length).flat()];
}

const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

/** Sorts each column by the average row of its links to the column before it, moving in the given direction. */
function sweep(columns: Columns, direction: 1 | -1): Columns {
  const sorted = [...columns];
  for (
    let i = direction === 1 ? 1 : columns.length - 2;
    i >= 0 && i < columns.length;
    i += direction
  ) {
    const fixed = sorted[i - direction]!;
    const rowsOf = ({ linked }: Slot) =>
      linked.map((slot) => fixed.indexOf(slot)).filter((row) => row >= 0);
    // A slot without links to that column stays where it is.
    const movable = sorted[i]!.filter((slot) => rowsOf(slot).length > 0);
    const queue = movable.toSorted((a, b) => mean(rowsOf(a)) - mean(rowsOf(b)));
    sorted[i] = sorted[i]!.map((slot) => (movable.includes(slot) ? queue.shift()! : slot));
  }
  return sorted;
}

function countCrossings(columns: Columns): number {
  let crossings = 0;
  for (const [i, column] of columns.entries()) {
    const next = columns[i + 1] ?? [];
    const above: number[] = [];
    for (const { linked } of column) {
      const rows = linked.map((slot) => next.indexOf(slot)).filter((row) => row >= 0);
      for (const row of rows) crossings += above.filter((other) => other > row).length;
      above.push(...rows);
    }
  }
  return crossings;
}

/** Moves each slot toward the average height of its links, keeping the order of each column and avoiding overlaps. */
function level(columns: Columns): ReadonlyMap<Slot, number> {
  const centers = new Map<Slot, number>();
  for (let round = 0; round < LEVELING_ROUNDS; round++) {
    for (const column of round % 2 === 0 ? columns : columns.toReversed()) {
      // Slots that would overlap form a stack. `tops` has the position that each of them wants for the stack's top.
      const stacks: { slots: Slot[]; tops: number[]; height: number }[] = [];
      for (const slot of column) {
        const wanted = mean(slot.linked.map((other) => centers.get(other) ?? 0));
        let stack = { slots: [slot], tops: [wanted - slot.height / 2], height: slot.height };
        while (
          stacks.length > 0 &&
          mean(stacks.at(-1)!.tops) + stacks.at(-1)!.height > mean(stack.tops)
        ) {
          const { slots, tops, height } = stacks.pop()!;
          stack = {
            slots: [...slots, ...stack.slots],
            tops: [...tops, ...stack.tops.map((top) => top - height)],
            height: height + stack.height,
          };
        }
        stacks.push(stack);
      }
      for (const { slots, tops } of stacks) {
        let y = mean(tops);
        for (const slot of slots) {
          centers.set(slot, y + slot.height / 2);
          y += slot.height;
        }
      }
    }
  }
  const top = Math.min(...[...centers].map(([slot, y]) => y - slot.height / 2));
  return new Map([...centers].map(([slot, y]) => [slot, y - top]));
}
