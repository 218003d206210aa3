/** Close-ups of the miners' winnings, the insides of a block, and the shop's coins. */
import {
  defineChecks,
  figureMetric,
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
import { hashOf, isWinner, winningTicket } from "./puzzle.ts";
import { honestChains, MINER } from "./selectors.ts";
import type { logEvents } from "./text.ts";
import { inkOf } from "./view.ts";

const miners = nodeSelectors<PeerContext>(MINER);
const { defineMetric } = defineChecks<typeof logEvents>();

/** The most miners that a close-up has room for, and the most tokens in one card. */
const [MAX_MINERS, MAX_TOKENS] = [5, 18];
/** The fraction of the hash power that one die stands for. */
const DIE = 0.05;

const colorOf = (miner: NodeId) => ({ epoch: valueColor(inkOf(miner)) });
const pile = (count: number, token: Token): Token[] =>
  Array.from({ length: Math.min(count, MAX_TOKENS) }, () => token);
const longestChain = (world: World): Chain =>
  honestChains(world).reduce((a, { chain }) => (heightOf(chain) > heightOf(a) ? chain : a), EMPTY);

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
