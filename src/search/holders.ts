import type { NodeId } from "../sim/behavior.ts";
import type { Cell } from "../sdk/view/view.ts";
import type { Rng } from "./rng.ts";

/** What each server holds, as the stage shows it. */
export type Holdings = ReadonlyMap<NodeId, readonly Cell[]>;

/** Something that only some servers hold. `column`: its key, or its index in a log. */
export interface Holders {
  readonly nodes: readonly NodeId[];
  readonly column: string | undefined;
}

/**
 * The servers that hold one and the same thing which others lack: a value, a log's entry. A partition along that border keeps it from
 * spreading. Null when all hold the same. @param focus the node whose holdings are preferred.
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
  // Many cells part the servers alike: each border counts once.
  const borders = new Map([...byCell.values()].map((holders) => [holders.nodes.join(), holders]));
  const all = [...borders.values()].filter(({ nodes }) => nodes.length < holdings.size);
  if (all.length === 0) return null;
  const own = all.filter(({ nodes }) => focus !== null && nodes.includes(focus));
  return rng.pick(own.length > 0 && rng.chance(0.75) ? own : all);
}
