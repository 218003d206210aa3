/** Collects the facts for the picture of the town: the chain, the miners who build it, the shop, and its customer. */
import {
  MILLISECOND,
  nodeSelectors,
  plural,
  valueColor,
  type Illustration,
  type Micros,
  type NodeId,
  type TreeBlock,
  type World,
} from "#sdk";
import { downFrom, EMPTY, GENESIS, heightOf, spendingOf } from "./chain.ts";
import { blockTree, saleCaption, treeOf, type Found } from "./figure.ts";
import { honestShare, type PeerConfig, type PeerContext } from "./peer.ts";
import { hashOf, losingTicket, winningTicket } from "./puzzle.ts";
import { ATTACKER, MINER, shops } from "./selectors.ts";
import { awaitedIn, shareIn } from "./settings.ts";
import type { Sale } from "./shop.ts";
import { inkOf } from "./view.ts";

export interface Miner {
  readonly id: NodeId;
  readonly ink: number;
  readonly neighbors: readonly NodeId[];
  /** Its share of all hash power, in percent. */
  readonly share: number;
  /** The last block of its branch. */
  readonly tip: { readonly height: number; readonly ink: number | null };
  /** The blocks in the picture that it doesn't have. */
  readonly lacks: readonly string[];
  /** Whether it has a payment that is waiting to go into a block. */
  readonly hasPayment: boolean;
  /** Its latest try, in the lottery's picture. The nonce counts the tries before it. */
  readonly ticket: { readonly nonce: number; readonly hash: string } | null;
  /** Whether its last ticket won. A winner stays in view until the other miners have its block. */
  readonly hasWon: boolean;
}

export interface OpenBlock {
  readonly height: number;
  readonly ink: number;
  readonly previous: string;
  readonly pays: NodeId;
  readonly nonce: number;
  readonly hash: string;
  readonly isValid: boolean;
}

export interface Town {
  /** Blocks whose insides take the chain's place. */
  readonly opened?: readonly OpenBlock[];
  /** The number of blocks that each miner found, whose piles take the chain's place. */
  readonly won?: readonly number[];
  /** What takes the chain's place: the miners' tickets, or an imaginary election. */
  readonly contest?: "lottery" | "election";
  /** Whether the cables that join the miners in a ring are drawn. */
  readonly hasRing?: true;
  /** Whether the shop's cables are drawn, along with the hash power that they reach. */
  readonly hasShopCables?: true;
  /** The final challenge's times of day. `theft` is null until the shop loses its coin. */
  readonly day?: { readonly dawn: Micros; readonly dusk: Micros; readonly theft: Micros | null };
  readonly blocks: readonly TreeBlock[];
  /** The IDs of the blocks that confirm the shop's latest payment, oldest first. */
  readonly confirming: readonly string[];
  readonly headline: string | null;
  readonly miners: readonly Miner[];
  readonly shop: NodeId;
  readonly customer: NodeId;
  readonly customerShare: number;
  /** The state of the latest sale that was delivered, or else of the one that is waiting. */
  readonly sale: Sale["state"] | null;
  /** Every link in the network. Only the lab's picture has them. */
  readonly links: readonly (readonly [NodeId, NodeId])[] | null;
}

const miners = nodeSelectors<PeerContext>(MINER);
const attackers = nodeSelectors(ATTACKER);

/** The most miners that the picture has room for. */
const MAX_MINERS = 5;
/** How long one hash would take with all of the hash power, in µs. */
const HASH_TIME = 1.6 * MILLISECOND;

function minersIn(world: World, blocks: readonly TreeBlock[], hasTickets: boolean): Miner[] {
  const lowest = Math.min(...miners.contexts(world).map(({ chain }) => heightOf(chain)));
  // Rounding the running total makes the percentages add up.
  let total = 0;
  return miners.all(world).map((node) => {
    const { id } = node.spec;
    const peer = miners.getContext(node);
    const { chain = EMPTY } = miners.contextOrDisk(node);
    const tip = chain.blocks[chain.tip];
    const share = peer ? honestShare(peer) : 0;
    const hasWon = tip?.miner === id && tip.height > lowest;
    total += 100 * share;
    const draw = () => {
      if (!hasWon)
        return losingTicket(chain.tip + id, Math.floor((world.time * share) / HASH_TIME));
      const { nonce } = winningTicket(tip);
      return { nonce, hash: hashOf(tip.id, nonce) };
    };
    return {
      id,
      ink: valueColor(inkOf(id)),
      neighbors: (node.spec.config as PeerConfig).neighbors,
      share: Math.round(total + 1e-6) - Math.round(total - 100 * share + 1e-6),
      tip: { height: tip?.height ?? 0, ink: tip ? valueColor(inkOf(tip.miner)) : null },
      lacks: blocks.flatMap((block) =>
        block.height === 0 || chain.blocks[block.id] ? [] : block.id,
      ),
      hasPayment: peer?.pool.some(({ coin }) => !spendingOf(chain, coin)) ?? false,
      ticket: hasTickets ? draw() : null,
      hasWon,
    };
  });
}

/** Returns the shop's branch from its latest payment's block onward, or nothing if that branch doesn't pay it. */
function confirmingBlocks(blocks: readonly TreeBlock[], shop: NodeId): TreeBlock[] {
  const byId = new Map(blocks.map((block) => [block.id, block]));
  const branch: TreeBlock[] = [];
  let block = blocks.find(({ followers }) => followers.includes(shop));
  while (block) {
    branch.unshift(block);
    if (block.mark === `pays ${shop}`) return branch;
    block = byId.get(block.parent ?? "");
  }
  return [];
}

function townIn(found: Found, world: World): Town {
  const { blocks, below = null } = treeOf(found, world);
  const sales = salesIn(world);
  const sale = sales.findLast(({ state }) => state !== "unpaid") ?? sales.at(-1);
  const customer = attackers.one(world);
  const shop = shops.names(world)[0]!;
  return {
    blocks,
    confirming: confirmingBlocks(blocks, shop).map(({ id }) => id),
    headline:
      sale?.state === "reversed"
        ? "The bike is gone, and so is the coin."
        : sale?.state === "delivered"
          ? plural(
              sale.confirmations,
              "Delivered after {n} confirmation",
              "Delivered after {n} confirmations",
            )
          : below,
    miners: minersIn(world, blocks, false),
    shop,
    customer: customer.spec.id,
    customerShare: customer.status === "crashed" ? 0 : Math.round(100 * shareIn(world.settings)),
    sale: sale?.state ?? null,
    links: null,
  };
}

export const salesIn = (world: World): readonly Sale[] =>
  shops.contextOrDisk(shops.one(world)).sales ?? [];

export const pictureOf = (title: string, facts: Town): Illustration<Town> => ({
  type: "illustration",
  name: "blockchain/town",
  title,
  facts,
});

/** Defines a view of the town. It has no picture if there are too many miners. */
export const viewOf = (
  id: string,
  draw: (facts: Town, world: World) => Illustration<Town>,
): typeof blockTree => ({
  ...blockTree,
  id,
  figure: (found, world) =>
    miners.all(world).length > MAX_MINERS ? null : draw(townIn(found, world), world),
});

/** During an attack, the title names what decides its outcome. */
function titleOf({ customer, customerShare }: Town, world: World): string {
  if (customerShare === 0) return "The blockchain";
  if (customerShare > 50) return `${customer} has most of the hash power`;
  return plural(
    awaitedIn(world.settings),
    "The shop waits for {n} confirmation",
    "The shop waits for {n} confirmations",
  );
}

export const town = viewOf("town", (facts, world) => pictureOf(titleOf(facts, world), facts));

export const cabled = viewOf("cabled", (facts) =>
  pictureOf("Whose block reaches m1 first?", { ...facts, hasRing: true }),
);

export const eclipsed = viewOf("eclipse", (facts) =>
  pictureOf("Which miners can the shop hear?", { ...facts, hasShopCables: true }),
);

/** Leaves out the attacker's secret blocks. */
export const published = viewOf("published", (facts) =>
  pictureOf("The published blocks", {
    ...facts,
    blocks: facts.blocks.filter(({ state }) => state !== "open"),
  }),
);

/** Shows only the branches that the shop or a miner follows, and the blocks that were abandoned. */
export const ledger = viewOf("ledger", (facts, world) => {
  const chains = [
    shops.getContext(shops.one(world))?.chain ?? EMPTY,
    ...miners.contexts(world).map(({ chain }) => chain),
  ];
  const followed = new Set([
    GENESIS,
    ...chains.flatMap((chain) => Array.from(downFrom(chain), ({ id }) => id)),
  ]);
  return pictureOf("Who gets the coin?", {
    ...facts,
    blocks: facts.blocks.filter(
      ({ id, conflict, state }) => followed.has(id) || conflict === true || state === "gone",
    ),
    headline: facts.sale === "reversed" ? facts.headline : null,
  });
});

export const lottery = viewOf("lottery", (facts, world) =>
  pictureOf("Who writes the next block?", {
    ...facts,
    headline: null,
    contest: "lottery",
    miners: minersIn(world, facts.blocks, true),
  }),
);

/** Shows every link and the latest sale. The title counts the earlier sales that were reversed. */
export const labTown = viewOf("lab-town", (facts, world) => {
  const sales = salesIn(world);
  const sale = sales.at(-1);
  const reversed = sales.filter(({ state }) => state === "reversed").length;
  const links = world.nodes.flatMap(({ spec: { id, config } }) =>
    (config as PeerConfig).neighbors
      .filter((other) => id < other)
      .map((other) => [id, other] as const),
  );
  const tally = reversed > 0 ? ` (recent sales reversed: ${reversed})` : "";
  return pictureOf(`The latest blocks${tally}`, {
    ...facts,
    headline:
      sale?.state === "delivered"
        ? plural(
            sale.confirmations,
            "Bike delivered after {n} confirmation",
            "Bike delivered after {n} confirmations",
          )
        : (saleCaption(world).below ?? null),
    sale: sale?.state ?? null,
    links: [...links, [facts.shop, facts.customer]],
  });
});
