/** The messages between peers. Blocks and transactions are flooded from neighbor to neighbor (Nakamoto 2008 §5). */
import type { NodeId } from "#sdk";

/** A fingerprint of a block's contents, which stands in for Bitcoin's block hash. */
export type BlockId = string;

/** Transfers a coin. Two transactions with the same coin conflict, so a chain can contain only one of them. */
export interface Transaction {
  readonly coin: number;
  readonly to: NodeId;
}

/** A batch of transactions. The difficulty is constant, so a chain's height measures its work. */
export interface Block {
  readonly id: BlockId;
  readonly parent: BlockId;
  /** The block's distance from the genesis block. */
  readonly height: number;
  readonly miner: NodeId;
  readonly transactions: readonly Transaction[];
}

/** New blocks, oldest first. There are several if the receiver missed some or the sender withheld them. */
export interface Blocks {
  readonly type: "Blocks";
  readonly blocks: readonly Block[];
}

/** Requests a block and its missing ancestors, like Bitcoin's `getblocks`. */
export interface GetBlocks {
  readonly type: "GetBlocks";
  /** The block to fetch, or null for the receiver's tip. */
  readonly want: BlockId | null;
  /** The sender's block locator (see `locator` in chain.ts). */
  readonly have: readonly BlockId[];
}

/** A payment that isn't in a block yet. */
export interface Payment {
  readonly type: "Payment";
  readonly transaction: Transaction;
}

/** The shop's delivery of the goods that this coin paid for. */
export interface Goods {
  readonly type: "Goods";
  readonly coin: number;
  /** The height of the shop's chain at the time of delivery. */
  readonly height: number;
}

export type NakamotoMessage = Blocks | GetBlocks | Payment | Goods;
