/**
 * A Merkle tree over a replica's rows. A leaf is the hash of its rows, and a parent is the hash of its two children.
 */
import { fingerprint, mix } from "#sdk";
import type { Rows } from "./rows.ts";
import { leafOf, rowsUnder, type Shape } from "./table.ts";

/** Each level's hashes by index, starting at the root. A node with no stored rows is omitted and hashes to 0. */
type Tree = readonly ReadonlyMap<number, number>[];

function build(rows: Rows, shape: Shape): Tree {
  const leaves = new Map<number, number>();
  for (const [key, { value, at }] of Object.entries(rows)) {
    const leaf = leafOf(key, shape);
    // The row hashes are added, so that their order doesn't matter.
    leaves.set(
      leaf,
      ((leaves.get(leaf) ?? 0) + fingerprint(`${key} ${at} ${JSON.stringify(value)}`)) >>> 0,
    );
  }
  const levels = [leaves];
  while (levels.length <= shape.depth) {
    const [below, above] = [levels[0]!, new Map<number, number>()];
    for (const child of below.keys()) {
      const [left = 0, right = 0] = [below.get(child & ~1), below.get(child | 1)];
      above.set(child >> 1, mix(mix(left + 1) ^ right) >>> 0);
    }
    levels.unshift(above);
  }
  return levels;
}

/** Rows are immutable, so each state of a table needs its tree only once. */
const built = new WeakMap<Rows, Tree>();

/** Returns the hash of a tree node. Hashes are 32 bits and aren't cryptographic. */
export function hashAt(rows: Rows, shape: Shape, level: number, index: number): number {
  if (built.get(rows)?.length !== shape.depth + 1) built.set(rows, build(rows, shape));
  return built.get(rows)![level]!.get(index) ?? 0;
}

/**
 * Returns a replica's hash of a tree node. The large table's unchanged rows hash to 0, so a replica that lacks them
 * has to differ from the others at every node that covers any of them.
 */
export function replicaHashAt(
  { rows, hasTable }: { readonly rows: Rows; readonly hasTable: boolean },
  shape: Shape,
  level: number,
  index: number,
): number {
  const hash = hashAt(rows, shape, level, index);
  const lacksRows = shape.large && !hasTable && rowsUnder(shape, level, index) > 0;
  return lacksRows ? mix(hash + 1) >>> 0 : hash;
}

/** Returns the last three hexadecimal digits of a hash. */
export const shortHash = (hash: number): string => hash.toString(16).padStart(3, "0").slice(-3);
