import type { NodeId } from "../sim/behavior.ts";
import type { Cell } from "../sdk/view/view.ts";
import type { Rng } from "./rng.ts";

/** The values or log entries (cells) that each server holds, as drawn on the canvas. */
export type Holdings = ReadonlyMap<NodeId, readonly Cell[]>;

/** A set of servers that have a value that the other servers lack. `column` is the value's key or log index. */
export interface Holders {
  readonly nodes: readonly NodeId[];
  readonly column: string | undefined;
}

/**
 * Picks a set of servers that have a value or log entry that the other servers lack. The search can then isolate them
 * to keep that data from spreading. Returns null if all servers hold the same data.
 * @param focus Sets that include this node are preferred.
 */
export function someHolders(holdings: Holdings, focus: NodeId | null, rng: Rng): Holders | null {
  const byCell = new Map<string, { nodes: NodeId[]; column: string | undefined }>();
  for (const [node, cells] of holdings) {
    for (const { column, epoch, text, value } of cells) {
      const key = `${column} ${epoch} ${text} ${value}`;
      const known = byCell.get(key);
      if (!known) byCell.set(key, { nodes: [node], column });
      else if (known.nodes.at(-1) !== node) known.nodes.push(node);
    }
  }
  // Many values are held by exactly the same set of servers, so count each set once.
  const borders = new Map([...byCell.values()].map((holders) => [holders.nodes.join(), holders]));
  const all = [...borders.values()].filter(({ nodes }) => nodes.length < holdings.size);
  if (all.length === 0) return null;
  const own = all.filter(({ nodes }) => focus !== null && nodes.includes(focus));
  return rng.pick(own.length > 0 && rng.chance(0.75) ? own : all);
}
