/** Collects the facts for the picture of the town: the chain, the miners who build it, the shop, and its customer. */
import {
  MILLISECOND,
  nodeSelectors,
  valueColor,
  type Illustration,
  type NodeId,
  type TreeBlock,
  type World,
} from "#sdk";
import { downFrom, EMPTY, GENESIS, heightOf } from "./chain.ts";
import { blockTree, treeOf } from "./figure.ts";
import { honestShare, type PeerContext } from "./peer.ts";
import { losingTicket, winningTicket } from "./puzzle.ts";
import { ATTACKER, MINER, shops } from "./selectors.ts";
import { shareIn } from "./settings.ts";
import type { Sale } from "./shop.ts";
import { inkOf } from "./view.ts";

export interface Miner {
  readonly id: NodeId;
  readonly ink: number;
  /** Its share of all hash power, in percent. */
  readonly share: number;
  /** The last block of its branch. */
  readonly tip: { readonly height: number; readonly ink: number | null };
  /** Its latest hash, in the lottery's picture. A winner stays in view until the other miners have its block. */
  readonly ticket: { readonly hash: string; readonly hasWon: boolean } | null;
}

export interface Town {
  readonly blocks: readonly TreeBlock[];
  readonly headline: string | null;
  readonly miners: readonly Miner[];
  readonly shop: NodeId;
  readonly customer: NodeId;
  readonly customerShare: number;
  /** The state of the latest sale that was delivered, or else of the one that is waiting. */
  readonly sale: Sale["state"] | null;
}

const miners = nodeSelectors<PeerContext>(MINER);
const attackers = nodeSelectors(ATTACKER);

/** The most miners that the picture has room for. */
const MAX_MINERS = 5;
/** How long one hash would take with all of the hash power, in µs. */
const HASH_TIME = 20 * MILLISECOND;

function minersIn(world: World, hasTickets: boolean): Miner[] {
  const all = miners
    .all(world)
    .slice(0, MAX_MINERS)
    .map((node) => ({ id: node.spec.id, peer: miners.getContext(node) }));
  const lowest = Math.min(...all.flatMap(({ peer }) => (peer ? [heightOf(peer.chain)] : [])));
  return all.map(({ id, peer }) => {
    const chain = peer?.chain ?? EMPTY;
    const tip = chain.blocks[chain.tip];
    const share = peer ? honestShare(peer) : 0;
    const hasWon = tip?.miner === id && tip.height > lowest;
    const draw = () =>
      hasWon
        ? winningTicket(tip)
        : losingTicket(chain.tip + id, Math.floor((world.time * share) / HASH_TIME));
    return {
      id,
      ink: valueColor(inkOf(id)),
      share: Math.round(100 * share),
      tip: { height: tip?.height ?? 0, ink: tip ? valueColor(inkOf(tip.miner)) : null },
      ticket: hasTickets ? { hash: draw().hash, hasWon } : null,
    };
  });
}

/** Creates a view of the town. The ledger has only the shop's own branch, and the lottery adds each miner's hash. */
const viewOf = (id: "town" | "ledger" | "lottery", title: string): typeof blockTree => ({
  ...blockTree,
  id,
  figure(found, world): Illustration<Town> {
    const { blocks, below = null } = treeOf(found, world);
    const shop = shops.getContext(shops.one(world));
    const own =
      id === "ledger" &&
      new Set([GENESIS, ...Array.from(downFrom(shop?.chain ?? EMPTY), (block) => block.id)]);
    const sale = shop?.sales.findLast(({ state }) => state !== "unpaid") ?? shop?.sales.at(-1);
    return {
      type: "illustration",
      name: "blockchain/town",
      title,
      facts: {
        blocks: own ? blocks.filter((block) => own.has(block.id)) : blocks,
        headline:
          id === "lottery"
            ? "Only a hash below 0100 wins."
            : sale?.state === "reversed"
              ? "The bike is gone, and so is the coin."
              : own
                ? null
                : below,
        miners: minersIn(world, id === "lottery"),
        shop: shops.names(world)[0]!,
        customer: attackers.names(world)[0]!,
        customerShare: Math.round(100 * shareIn(world.settings)),
        sale: sale?.state ?? null,
      },
    };
  },
});

export const town = viewOf("town", "The blocks, and who is on each branch");
export const ledger = viewOf("ledger", "Who gets the coin?");
export const lottery = viewOf("lottery", "Each miner’s latest hash");
