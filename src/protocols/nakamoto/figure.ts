/** Draws the block tree: every recent block, the branch that each node follows, and the attacker's secret blocks. */
import {
  contextOf,
  defineChecks,
  nodeSelectors,
  plural,
  valueColor,
  type Figure,
  type NodeId,
  type TreeBlock,
  type World,
} from "#sdk";
import type { AttackerContext } from "./attacker.ts";
import { confirmationsOf, GENESIS, spendingOf } from "./chain.ts";
import { awaitedIn, shareIn } from "./settings.ts";
import type { Block, BlockId } from "./messages.ts";
import type { logEvents } from "./text.ts";
import type { PeerContext } from "./peer.ts";
import { inkOf } from "./view.ts";
import { ATTACKER, chainIn, shops } from "./selectors.ts";

const attackers = nodeSelectors<AttackerContext>(ATTACKER);

/** The number of blocks to keep, which is more than any screen can show. */
const KEPT = 64;

export interface Found {
  /** The most recent blocks, in the order they were found. */
  readonly blocks: readonly Block[];
  /** The last block of the branch that each node follows. */
  readonly tips: Readonly<Record<NodeId, BlockId>>;
  /** The attacker's unpublished blocks. */
  readonly secret: readonly Block[];
}

const { defineMetric } = defineChecks<typeof logEvents>();

export const blockTree = defineMetric<Found>({
  id: "tree",
  start: () => ({ blocks: [], tips: {}, secret: [] }),
  step(found, { node, before }, { settings }) {
    if (!node) return found;
    const { id } = node.spec;
    const chain = chainIn(node.state);
    const secret = attackers.is(node) ? (attackers.getContext(node)?.secret ?? []) : found.secret;
    if (chain === chainIn(before) && secret.length === found.secret.length) return found;
    const added = contextOf<PeerContext>(node)?.growth?.added ?? [];
    const known = new Set(found.blocks.map((block) => block.id));
    const fresh = [...added, ...secret].filter((block) => !known.has(block.id));
    // An attacker that has lost its hash power discards its secret blocks.
    const left =
      shareIn(settings) === 0 ? found.secret.filter((block) => !secret.includes(block)) : [];
    const { [id]: _, ...others } = found.tips;
    return {
      blocks: [...found.blocks, ...fresh].filter((block) => !left.includes(block)).slice(-KEPT),
      tips: chain ? { ...others, [id]: chain.tip } : others,
      secret,
    };
  },
  read: () => [],
  figure: treeOf,
});

export function treeOf(found: Found, world: World): Extract<Figure, { type: "tree" }> {
  const { blocks, secret } = found;
  const followed = new Set(Object.values(found.tips).flatMap((tip) => [...downTo(tip, blocks)]));
  const stateOf = (block: Block): Pick<TreeBlock, "state"> =>
    secret.includes(block) ? { state: "open" } : followed.has(block.id) ? {} : { state: "gone" };
  const attacking = new Set(attackers.names(world));
  // Sorting the attacker's blocks last puts its branch below the honest one.
  const ordered = blocks.toSorted(
    (a, b) => Number(attacking.has(a.miner)) - Number(attacking.has(b.miner)),
  );
  const shop = shops.getContext(shops.one(world));
  const isReversed = ({ transactions }: Block): boolean =>
    transactions.some(
      ({ coin, to }) =>
        to === shop?.id &&
        shop.sales.some((sale) => sale.coin === coin && sale.state === "reversed"),
    );
  // An attacker with secret blocks builds on them instead of on its public chain.
  const hidden = secret.at(-1);
  const tips = { ...found.tips, ...(hidden && { [hidden.miner]: hidden.id }) };
  const followers = (id: BlockId): readonly NodeId[] =>
    world.nodes.flatMap(({ spec }) => (tips[spec.id] === id ? [spec.id] : []));
  const first: TreeBlock = {
    id: GENESIS,
    parent: null,
    height: 0,
    by: "",
    followers: followers(GENESIS),
  };
  return {
    type: "tree",
    title: "The blocks, and who is on each branch",
    blocks: [
      ...(blocks.length < KEPT ? [first] : []),
      ...ordered.map((block): TreeBlock => {
        const { id, parent, height, miner } = block;
        const payment = block.transactions.at(-1);
        return {
          id,
          parent,
          height,
          by: miner,
          followers: followers(id),
          epoch: valueColor(inkOf(miner)),
          ...(payment && { mark: `pays ${payment.to === miner ? "self" : payment.to}` }),
          ...(isReversed(block) && { conflict: true }),
          ...stateOf(block),
        };
      }),
    ],
    ...saleCaption(world),
  };
}

/** Yields the IDs of a block and its ancestors. */
function* downTo(tip: BlockId, blocks: readonly Block[]): Generator<BlockId> {
  const parents = new Map(blocks.map(({ id, parent }) => [id, parent]));
  for (let id: BlockId | undefined = tip; id !== undefined; id = parents.get(id)) yield id;
}

/** Describes the status of the shop's latest sale. */
export function saleCaption(world: World): { readonly below?: string } {
  const shop = shops.getContext(shops.one(world));
  const sale = shop?.sales.at(-1);
  if (!shop || !sale) return {};
  const { coin, state } = sale;
  if (state === "reversed") return { below: "The bike is gone, and so is the coin." };
  const block = spendingOf(shop.chain, coin);
  const paid = block?.transactions.some(({ to }) => to === shop.id) === true;
  const depth = paid ? confirmationsOf(shop.chain, block!) : 0;
  return {
    below:
      state === "delivered"
        ? plural(depth, "{n} confirmation, bike delivered", "{n} confirmations, bike delivered")
        : `${depth} of ${plural(awaitedIn(shop.settings), "{n} confirmation", "{n} confirmations")}`,
  };
}
