/** Collects the facts for the close-ups of the insides of a block, the miners' winnings, and the shop's coins. */
import {
  defineChecks,
  figureMetric,
  fixedPicture,
  valueColor,
  type Illustration,
  type NodeId,
  type World,
} from "#sdk";
import { downFrom, EMPTY, heightOf, newest, type Chain } from "./chain.ts";
import type { Block } from "./messages.ts";
import { blockTree } from "./figure.ts";
import { rosenfeldProbability } from "./probabilities.ts";
import { hashOf, isWinner, winningTicket } from "./puzzle.ts";
import { honestChains } from "./selectors.ts";
import { shareIn } from "./settings.ts";
import type { logEvents } from "./text.ts";
import { pictureOf, viewOf, type OpenBlock } from "./town.ts";
import { inkOf } from "./view.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

const longestChain = (world: World): Chain =>
  honestChains(world).reduce((a, { chain }) => (heightOf(chain) > heightOf(a) ? chain : a), EMPTY);

function open(block: Block, { blocks }: Chain, editor?: NodeId): OpenBlock {
  const { nonce, hash } = winningTicket(block);
  const parent = blocks[block.parent];
  const shown = editor ? hashOf(block.id + editor, nonce) : hash;
  return {
    height: block.height,
    ink: valueColor(inkOf(block.miner)),
    previous: parent ? winningTicket(parent).hash : "0000",
    pays: editor ?? block.miner,
    nonce,
    hash: shown,
    isValid: isWinner(shown),
  };
}

/** Opens the newest two blocks. With an `editor`, shows what happens if it claims the older block's reward. */
const twoBlocks = (id: string, title: string, editor?: NodeId) =>
  viewOf(id, (facts, world) => {
    const chain = longestChain(world);
    const opened = newest(chain, 2).map((block, i) =>
      open(block, chain, i === 0 ? editor : undefined),
    );
    return pictureOf(title, { ...facts, headline: null, opened });
  });

export const blockContents = twoBlocks("blocks", "Inside the blocks");
export const editedBlock = twoBlocks("edited", "What if mallory edits a block?", "mallory");

/** Counts the blocks that each miner has in the longest chain. */
export const winnings = viewOf("winnings", (facts, world) => {
  const blocks = [...downFrom(longestChain(world))];
  const won = facts.miners.map(({ id }) => blocks.filter(({ miner }) => miner === id).length);
  return pictureOf("Who found each block?", { ...facts, headline: null, won });
});

export const sybil = viewOf("sybil", (facts) =>
  pictureOf("What if the miners voted?", { ...facts, headline: null, contest: "election" }),
);

/** Starts the ring of miners with the last one, so that each side of the lesson's partition stands together. */
export const islands = viewOf("islands", (facts) =>
  pictureOf("The blockchain", {
    ...facts,
    miners: [...facts.miners.slice(-1), ...facts.miners.slice(0, -1)],
  }),
);

export interface Race {
  /** How many blocks the secret branch is ahead of the public one. */
  readonly lead: number;
  /** The attacker's share of all hash power, in percent. */
  readonly share: number;
}

/** Shows the attacker's odds while its secret branch is up to two blocks behind, and it has a minority of the hash power. */
const raceOf = (id: string, name: string, title: string): typeof blockTree => ({
  ...blockTree,
  id,
  figure({ secret }, world): Illustration<Race> | null {
    const lead = (secret.at(-1)?.height ?? -Infinity) - heightOf(longestChain(world));
    const share = Math.round(100 * shareIn(world.settings));
    if (lead < -2 || lead > 0 || share >= 50) return null;
    return {
      type: "illustration",
      name,
      title,
      facts: { lead, share },
    };
  },
});

export const race = raceOf("race", "blockchain/race", "Will mallory ever get ahead?");
export const crowd = raceOf("crowd", "blockchain/crowd", "100 imaginary Mallorys, on average");

export interface Risks {
  /** The percentage of attacks that succeed, for each share of hash power and number of confirmations. */
  readonly rows: readonly {
    readonly share: number;
    readonly risks: readonly { readonly confirmations: number; readonly percent: number }[];
  }[];
}

const RISKS: Risks = {
  rows: [10, 20, 30, 40, 50].map((share) => ({
    share,
    risks: [1, 3, 6].map((confirmations) => ({
      confirmations,
      percent: 100 * rosenfeldProbability(share / 100, confirmations),
    })),
  })),
};

export const bikes = figureMetric("bikes", (): Illustration<Risks> => ({
  type: "illustration",
  name: "blockchain/bikes",
  title: "How many of 100 bikes get stolen?",
  facts: RISKS,
}));

export interface Takings {
  readonly sold: number;
  readonly lost: number;
  /** The attacker's fraction of all hash power. */
  readonly share: number;
}

/** Counts the coins of all delivered sales: those that the shop still has, and those that the attacker took back. */
export const takings = defineMetric<Omit<Takings, "share">>({
  id: "takings",
  start: () => ({ sold: 0, lost: 0 }),
  on: {
    log: {
      delivered: (count) => ({ ...count, sold: count.sold + 1 }),
      reversed: (count) => ({ ...count, lost: count.lost + 1 }),
    },
  },
  read: () => [],
  figure: (count, { settings }): Illustration<Takings> => ({
    type: "illustration",
    name: "blockchain/takings",
    title: "One coin for each bike",
    facts: { ...count, share: shareIn(settings) },
  }),
});

export interface Example {
  readonly topic: "stake" | "selfish";
}

const example = (topic: Example["topic"], title: string) =>
  figureMetric(topic, (): Illustration<Example> => ({
    type: "illustration",
    name: "blockchain/examples",
    title,
    facts: { topic },
  }));

/** These pictures don't depend on the run. */
export const examples = [
  example("stake", "Who has locked up the most coins?"),
  example("selfish", "Why hide a block?"),
  fixedPicture("forge", { name: "blockchain/forge", title: "Mine it yourself" }),
  fixedPicture("difficulty", {
    name: "blockchain/difficulty",
    title: "How hard should mining be?",
  }),
];
