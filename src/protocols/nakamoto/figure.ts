/** The tree of blocks: all that were found, who follows which branch, and what only the attacker knows. */
import {
  contextOf,
  defineChecks,
  nodeSelectors,
  plural,
  type NodeId,
  type TreeBlock,
  type World,
} from "#sdk";
import type { AttackerContext } from "./attacker.ts";
import { confirmationsOf, GENESIS, spendingOf } from "./chain.ts";
import { awaitedIn, shareIn } from "./lesson.ts";
import type { Block, BlockId } from "./messages.ts";
import type { logEvents } from "./text.ts";
import type { PeerContext } from "./peer.ts";
import { colorOf, markOf } from "./view.ts";
import { ATTACKER, chainIn, shops } from "./selectors.ts";

const attackers = nodeSelectors<AttackerContext>(ATTACKER);

/** More than any screen has room for. */
const KEPT = 64;

interface Found {
  /** The last blocks that were found, in this order. */
  readonly blocks: readonly Block[];
  /** The last block of the branch that each node follows. */
  readonly tips: Readonly<Record<NodeId, BlockId>>;
  /** Blocks that the attacker keeps back. */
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
    // One that has given up mining has thrown its secret blocks away.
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
  figure(found, world) {
    const { blocks, secret } = found;
    const followed = new Set(Object.values(found.tips).flatMap((tip) => [...downTo(tip, blocks)]));
    const stateOf = (block: Block): Pick<TreeBlock, "state"> =>
      secret.includes(block) ? { state: "open" } : followed.has(block.id) ? {} : { state: "gone" };
    const attacking = new Set(attackers.names(world));
    // What an attacker has found stands below what the others have.
    const ordered = blocks.toSorted(
      (a, b) => Number(attacking.has(a.miner)) - Number(attacking.has(b.miner)),
    );
    const marks = new Set(blocks.map(markOf));
    const key = [
      ...(marks.has("¢") ? ["¢ coin to the shop"] : []),
      ...(marks.has("↺") ? [`↺ same coin to ${[...attacking].join(", ")}`] : []),
      ...(secret.length > 0 ? ["dashed: secret"] : []),
    ];
    const followers = (id: BlockId): readonly NodeId[] =>
      world.nodes.flatMap(({ spec }) => (found.tips[spec.id] === id ? [spec.id] : []));
    const first: TreeBlock = {
      id: GENESIS,
      parent: null,
      height: 0,
      by: "",
      followers: followers(GENESIS),
    };
    return {
      type: "tree",
      title: "All blocks, and who follows which branch",
      blocks: [
        ...(blocks.length < KEPT ? [first] : []),
        ...ordered.map((block): TreeBlock => {
          const { id, parent, height, miner } = block;
          const mark = markOf(block);
          return {
            id,
            parent,
            height,
            by: miner,
            followers: followers(id),
            epoch: colorOf(miner),
            ...(mark === "" ? {} : { mark }),
            ...stateOf(block),
          };
        }),
      ],
      ...(key.length === 0 ? {} : { key: key.join(" · ") }),
      ...saleCaption(world),
    };
  },
});

/** A block and all below it. */
function* downTo(tip: BlockId, blocks: readonly Block[]): Generator<BlockId> {
  const parents = new Map(blocks.map(({ id, parent }) => [id, parent]));
  for (let id: BlockId | undefined = tip; id !== undefined; id = parents.get(id)) yield id;
}

/** How the last sale stands with the shop. */
function saleCaption(world: World): { readonly below?: string } {
  const shop = shops.getContext(shops.one(world));
  const sale = shop?.sales.at(-1);
  if (!shop || !sale) return {};
  const { coin, state } = sale;
  if (state === "reversed") return { below: "The shop has delivered, and its payment is gone." };
  const block = spendingOf(shop.chain, coin);
  const paid = block?.transactions.some(({ to }) => to === shop.id) === true;
  const depth = paid ? confirmationsOf(shop.chain, block!) : 0;
  return {
    below:
      state === "delivered"
        ? plural(
            depth,
            "{n} confirmation: the shop has delivered.",
            "{n} confirmations: the shop has delivered.",
          )
        : `${depth} of ${awaitedIn(shop.settings)} confirmations`,
  };
}
