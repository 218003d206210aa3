/** Close-ups of the mining lottery, the insides of a block, and the shop's coins. */
import {
  defineChecks,
  figureMetric,
  MILLISECOND,
  nodeSelectors,
  valueColor,
  type Card,
  type Cards,
  type NodeId,
  type Token,
  type World,
} from "#sdk";
import { downFrom, EMPTY, heightOf, newest, type Chain } from "./chain.ts";
import type { Block } from "./messages.ts";
import { honestShare, type PeerContext } from "./peer.ts";
import { hashOf, isWinner, losingTicket, winningTicket } from "./puzzle.ts";
import { honestChains, MINER, shops } from "./selectors.ts";
import type { logEvents } from "./text.ts";
import { inkOf, takesBack } from "./view.ts";

const miners = nodeSelectors<PeerContext>(MINER);
const { defineMetric } = defineChecks<typeof logEvents>();

/** The most miners that a close-up has room for, and the most tokens in one card. */
const [MAX_MINERS, MAX_TOKENS] = [5, 18];
/** The fraction of the hash power that one die stands for. */
const DIE = 0.05;
/** How long one hash would take with all of the hash power, in µs. */
const HASH_TIME = 20 * MILLISECOND;

const colorOf = (miner: NodeId) => ({ epoch: valueColor(inkOf(miner)) });
const pile = (count: number, token: Token): Token[] =>
  Array.from({ length: Math.min(count, MAX_TOKENS) }, () => token);
const heightIn = (peer: PeerContext | null): number[] => (peer ? [heightOf(peer.chain)] : []);
const longestChain = (world: World): Chain =>
  honestChains(world).reduce((a, { chain }) => (heightOf(chain) > heightOf(a) ? chain : a), EMPTY);

/** Shows each miner's latest hash. A winner stays in view until the other miners have its block. */
export const lottery = figureMetric("lottery", (world) => {
  const all = miners.all(world).slice(0, MAX_MINERS);
  const lowest = Math.min(...all.flatMap((node) => heightIn(miners.getContext(node))));
  const cards = all.map((node): Card => {
    const [title, miner] = [node.spec.id, miners.getContext(node)];
    if (!miner) return { title, value: "down", state: "idle" };
    const tip = miner.chain.blocks[miner.chain.tip];
    const hasWon = tip?.miner === title && tip.height > lowest;
    const tries = Math.floor((world.time * honestShare(miner)) / HASH_TIME);
    const { hash } = hasWon ? winningTicket(tip) : losingTicket(miner.chain.tip + title, tries);
    return {
      title,
      value: hash,
      ...colorOf(title),
      ...(hasWon ? { state: "current", severity: "good", stamp: "wins" } : { stamp: "no" }),
    };
  });
  return {
    type: "cards",
    title: "Each miner’s latest hash",
    rows: [{ cards }],
    below: "Only a hash below 0100 wins.",
  };
});

function blockCard(block: Block, { blocks }: Chain, editor?: NodeId): Card {
  const { nonce, hash } = winningTicket(block);
  const parent = blocks[block.parent];
  const previous = parent
    ? { text: winningTicket(parent).hash, ...colorOf(parent.miner) }
    : { text: "0000" };
  const edited = editor && hashOf(block.id + editor, nonce);
  const look = edited ? ({ severity: "bad" } as const) : colorOf(block.miner);
  return {
    title: `Block ${block.height}`,
    ...look,
    fields: [
      { label: "previous", ...previous },
      { label: "pays", text: editor ?? block.miner, emblem: "coin", ...(edited && look) },
      { label: "nonce", text: `#${nonce}` },
      { label: "hash", text: edited ?? hash, state: "current", ...look },
    ],
    ...(edited && !isWinner(edited) && { stamp: "invalid" }),
  };
}

/** Shows the newest two blocks. With an `editor`, shows what happens if it claims the older block's reward. */
function twoBlocks(world: World, editor?: NodeId): Cards | null {
  const chain = longestChain(world);
  const [older, newer] = newest(chain, 2);
  if (!older) return null;
  const next: Card = newer
    ? blockCard(newer, chain)
    : { title: `Block ${older.height + 1}`, emblem: "pick", state: "open" };
  const cards = [
    blockCard(older, chain, editor),
    { ...next, link: { sign: editor ? "broken" : "from" } } as const,
  ];
  return {
    type: "cards",
    title: editor ? `If ${editor} edits block ${older.height}` : "Inside the blocks",
    rows: [{ cards }],
  };
}

export const blockContents = figureMetric("blocks", (world) => twoBlocks(world));
export const editedBlock = figureMetric("edited", (world) => twoBlocks(world, "mallory"));

/** Compares each miner's hash power with the blocks that it has in the longest chain. */
export const winnings = figureMetric("winnings", (world) => {
  const blocks = [...downFrom(longestChain(world))];
  const columns = miners
    .all(world)
    .slice(0, MAX_MINERS)
    .map((node): Card[] => {
      const [id, miner] = [node.spec.id, miners.getContext(node)];
      const won = blocks.filter((block) => block.miner === id).length;
      const share = miner ? honestShare(miner) : 0;
      const look = { tokensPerLine: 2, ...colorOf(id) };
      return [
        {
          title: `${Math.round(100 * share)}%`,
          tokens: pile(Math.round(share / DIE), { emblem: "game-die" }),
          ...look,
        },
        { title: id, value: String(won), tokens: pile(won, { emblem: "ledger" }), ...look },
      ];
    });
  const rows = [0, 1].map((row) => ({ cards: columns.map((column) => column[row]!) }));
  return { type: "cards", title: "Hash power (top) and blocks won (bottom)", rows };
});

/** Shows the last three blocks of the shop's chain, and who gets the coin in each. */
export const ledger = figureMetric("ledger", (world) => {
  const blocks = newest(shops.getContext(shops.one(world))?.chain ?? EMPTY, 3);
  const cards = [0, 1, 2].map((i): Card => {
    const block = blocks[i];
    const link = i > 0 && ({ link: { sign: "from" } } as const);
    if (!block) return { title: `Block ${i + 1}`, value: "?", state: "open", ...link };
    const page = { title: `Block ${block.height}`, ...colorOf(block.miner), ...link };
    const payment = block.transactions.at(-1);
    if (!payment) return { ...page, emblem: "ledger" };
    return {
      ...page,
      emblem: "coin",
      stamp: `to ${payment.to}`,
      severity: takesBack(block) ? "bad" : "good",
    };
  });
  return { type: "cards", title: "Who gets the coin?", rows: [{ cards }] };
});

/** Counts the coins of all delivered sales: those that the shop still has, and those that the attacker took back. */
export const takings = defineMetric<{ readonly sold: number; readonly lost: number }>({
  id: "takings",
  start: () => ({ sold: 0, lost: 0 }),
  on: {
    log: {
      delivered: (count) => ({ ...count, sold: count.sold + 1 }),
      reversed: (count) => ({ ...count, lost: count.lost + 1 }),
    },
  },
  read: () => [],
  figure({ sold, lost }) {
    const coins = (count: number) => ({
      value: String(count),
      emblem: "coin",
      meter: { value: count, max: Math.max(1, sold) },
    });
    const cards: Card[] = [
      { title: "shop keeps", ...coins(sold - lost), severity: "good", tone: "client" },
      {
        title: "mallory steals",
        ...coins(lost),
        tone: "traitor",
        ...(lost > 0
          ? { severity: "bad", stamp: `${Math.round((100 * lost) / sold)}% of sales` }
          : { state: "idle" }),
      },
    ];
    return { type: "cards", title: "One coin for each bike", rows: [{ cards }] };
  },
});
