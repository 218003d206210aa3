/** Pure functions for a peer's tree of blocks and the branch that it follows. */
import { fingerprint, type Micros, type NodeId } from "#sdk";
import type { Block, BlockId, Transaction } from "./messages.ts";

/** The parent of the first block. */
export const GENESIS: BlockId = "genesis";

/**
 * How many blocks a peer keeps below its tip, like a pruned Bitcoin Core node. This limits a reorganization's depth.
 */
const KEPT = 288;
/** Old blocks are pruned whenever the height is a multiple of this. */
const PRUNE_INTERVAL = 32;
/** The maximum number of blocks in one reply, as in Bitcoin. */
const MAX_SENT = 500;

export interface Chain {
  /** Every known block, on any branch. */
  readonly blocks: Readonly<Record<BlockId, Block>>;
  /** The last block of the current branch. */
  readonly tip: BlockId;
}

export const EMPTY: Chain = { blocks: {}, tip: GENESIS };

/** How a batch of blocks changed a chain. */
export interface Growth {
  /** The blocks that were new and valid, oldest first. */
  readonly added: readonly Block[];
  /** A block whose parent is unknown, or null. */
  readonly missing: BlockId | null;
  /** The blocks that a reorganization removed from the current branch, newest first. */
  readonly left: readonly Block[];
}

export function knows({ blocks }: Chain, id: BlockId): boolean {
  return id === GENESIS || Object.hasOwn(blocks, id);
}

/** Returns the height of a block, which defaults to the tip. Height also measures work. */
export function heightOf({ blocks, tip }: Chain, id: BlockId = tip): number {
  return blocks[id]?.height ?? 0;
}

/** Yields a block (by default, the tip) and then its stored ancestors, newest first. */
export function* downFrom({ blocks, tip }: Chain, id: BlockId = tip): Generator<Block> {
  for (let block = blocks[id]; block !== undefined; block = blocks[block.parent]) yield block;
}

/** Returns the newest `count` blocks of the current branch, oldest first. */
export function newest(chain: Chain, count: number): readonly Block[] {
  const blocks: Block[] = [];
  for (const block of downFrom(chain)) {
    if (blocks.length === count) break;
    blocks.unshift(block);
  }
  return blocks;
}

/** Returns the block that spends `coin` on the branch that ends at `id`, or null if there is none. */
export function spendingOf(chain: Chain, coin: number, id: BlockId = chain.tip): Block | null {
  for (const block of downFrom(chain, id))
    if (block.transactions.some((transaction) => transaction.coin === coin)) return block;
  return null;
}

/** Counts a block and the blocks on top of it. Returns 0 if it isn't on the current branch. */
export function confirmationsOf(chain: Chain, { id, height }: Block): number {
  const top = heightOf(chain);
  if (height > top) return 0;
  for (const block of downFrom(chain)) {
    if (block.height < height) return 0;
    if (block.id === id) return top - height + 1;
  }
  return 0;
}

/** Creates a child of `parent`, leaving out payments whose coins are already spent on that branch (§5, step 5). */
export function mined(
  chain: Chain,
  parent: BlockId,
  miner: NodeId,
  pool: readonly Transaction[],
  now: Micros,
): Block {
  const height = heightOf(chain, parent) + 1;
  const spent = new Set<number>();
  if (pool.length > 0)
    for (const block of downFrom(chain, parent))
      for (const { coin } of block.transactions) spent.add(coin);
  const transactions = pool.filter(({ coin }) => !spent.has(coin));
  const content = `${parent} ${height} ${miner} ${now} ${JSON.stringify(transactions)}`;
  const id = (fingerprint(content) >>> 0).toString(16).padStart(8, "0");
  return { id, parent, height, miner, transactions };
}

/** Checks that a block has the right height and spends no coin that its ancestors spent. */
function isValid(chain: Chain, { parent, height, transactions }: Block): boolean {
  return (
    height === heightOf(chain, parent) + 1 &&
    transactions.every(({ coin }) => spendingOf(chain, coin, parent) === null)
  );
}

/**
 * Adds blocks to a chain and chooses its new tip.
 * @param followLongest - If true, the longest branch wins, and a tie goes to the one seen first. If false, the tip
 * only moves along its own branch.
 */
export function grown(
  chain: Chain,
  blocks: readonly Block[],
  followLongest: boolean,
): { readonly chain: Chain; readonly growth: Growth } {
  const added: Block[] = [];
  let missing: BlockId | null = null;
  let all = chain;
  for (const block of blocks) {
    if (knows(all, block.id)) continue;
    if (!knows(all, block.parent)) missing = block.id;
    else if (isValid(all, block)) {
      added.push(block);
      all = { ...all, blocks: { ...all.blocks, [block.id]: block } };
    }
  }
  let tip = all.tip;
  for (const block of added)
    if (block.height > heightOf(all, tip) && (followLongest || isAbove(all, block, tip)))
      tip = block.id;
  const left = tip === chain.tip ? [] : branches(all, all, chain.tip, tip).a;
  return { chain: pruned({ ...all, tip }), growth: { added, missing, left } };
}

/** Returns whether `block` is a descendant of `below`. */
function isAbove(chain: Chain, block: Block, below: BlockId): boolean {
  const floor = heightOf(chain, below);
  let { parent, height } = block;
  while (height > floor + 1) {
    const next = chain.blocks[parent];
    if (!next) return false;
    ({ parent, height } = next);
  }
  return parent === below;
}

interface Branches {
  /** Each branch's blocks after the last common one, newest first. */
  readonly a: readonly Block[];
  readonly b: readonly Block[];
}

/** Returns the blocks in which two branches differ. `from` is a block of `one`, and `to` is a block of `other`. */
export function branches(
  one: Chain,
  other: Chain,
  from: BlockId = one.tip,
  to: BlockId = other.tip,
): Branches {
  const a: Block[] = [];
  const b: Block[] = [];
  let [x, y] = [from, to];
  while (x !== y) {
    const left = one.blocks[x];
    const right = other.blocks[y];
    if (!left && !right) break;
    if (left && (!right || left.height >= right.height)) {
      a.push(left);
      x = left.parent;
    }
    if (right && (!left || right.height >= left.height)) {
      b.push(right);
      y = right.parent;
    }
  }
  return { a, b };
}

function pruned(chain: Chain): Chain {
  const height = heightOf(chain);
  const floor = height - KEPT;
  if (floor <= 0 || height % PRUNE_INTERVAL !== 0) return chain;
  const kept = Object.entries(chain.blocks).filter(([, { height }]) => height >= floor);
  return { ...chain, blocks: Object.fromEntries(kept) };
}

/** Builds a block locator: the IDs of the last ten blocks, and then of older blocks at doubling distances. */
export function locator(chain: Chain): readonly BlockId[] {
  const have: BlockId[] = [];
  let step = 1;
  let next = heightOf(chain);
  for (const { id, height } of downFrom(chain)) {
    if (height > next) continue;
    have.push(id);
    if (have.length >= 10) step *= 2;
    next = height - step;
  }
  return have;
}

/** Returns the blocks that a peer with the locator `have` needs to reach `want`, oldest first. */
export function between(
  chain: Chain,
  have: readonly BlockId[],
  want: BlockId | null,
): readonly Block[] {
  const known = new Set(have);
  const way: Block[] = [];
  for (const block of downFrom(chain, want ?? chain.tip)) {
    if (known.has(block.id)) break;
    way.unshift(block);
  }
  return way.slice(0, MAX_SENT);
}
