/**
 * What every peer does, whether it mines or not: it floods what is new to its neighbours, asks for blocks that it has missed, and
 * follows a branch. A peer that meets a block whose parent it lacks asks its sender for the way there (Nakamoto 2008 §5).
 */
import {
  exponential,
  listProtocol,
  type Boot,
  type Micros,
  type NodeId,
  type RandomValue,
  type Received,
  type Settings,
} from "#sdk";
import {
  between,
  EMPTY,
  grown,
  heightOf,
  knows,
  locator,
  type Chain,
  type Growth,
} from "./chain.ts";
import { followsMostWork, intervalIn, shareIn } from "./lesson.ts";
import type { Block, Blocks, GetBlocks, PeerMessage, Payment, Transaction } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** A peer's parameters. */
export interface PeerConfig {
  /** Whom it tells what is new. */
  readonly neighbors: readonly NodeId[];
  /** Its share of the honest hash power, 0 to 1; the attacker's is a knob. */
  readonly power?: number;
  /** How long it asks around for blocks before it mines, in local µs. */
  readonly joining: Micros;
}

/** What a peer's disk holds. */
export interface PeerDisk {
  readonly chain: Chain;
}

export interface PeerContext extends PeerDisk {
  readonly id: NodeId;
  readonly config: PeerConfig;
  readonly settings: Settings;
  /** Payments that were heard of, of each coin the first; the newest last. In memory only. */
  readonly pool: readonly Transaction[];
  /** What the last blocks that came have changed. */
  readonly growth: Growth | null;
}

/** So many payments are remembered. */
const POOL = 8;

/** @typeParam C the peer's parameters */
export function initialContext<C extends PeerConfig>({ id, config, disk, settings }: Boot) {
  const { chain = EMPTY } = disk as Partial<PeerDisk>;
  return { id, config: config as C, settings, chain, pool: [], growth: null };
}

/** Blocks, its own or others', join what is known. */
export function grow({ chain, settings }: PeerContext, blocks: readonly Block[]) {
  return grown(chain, blocks, followsMostWork(settings));
}

const { log, persist, send, sendEach, assign } = listProtocol<
  PeerContext,
  typeof logEvents,
  PeerMessage
>()({ guards: {}, delays: {} });

/** Fits the charts of peers that remember more, too. */
const change = <M>(f: (peer: PeerContext, message: M) => Partial<PeerContext>) =>
  assign(f) as never;

export const peerGuards = {
  news: ({ chain }: PeerContext, { blocks }: Blocks) => blocks.some(({ id }) => !knows(chain, id)),
  "first seen": ({ pool }: PeerContext, { transaction }: Payment) =>
    pool.every(({ coin }) => coin !== transaction.coin),
};

/** To all neighbours but the one who said it. */
function others({ config }: PeerContext, from: NodeId | undefined): readonly NodeId[] {
  return config.neighbors.filter((id) => id !== from);
}

/** After blocks have joined the tree: what is new is kept, and goes on. */
export const spread = [
  persist(({ chain, growth }) => (growth?.added.length ? { chain } : null)),
  sendEach((peer, { from }: Partial<Received<Blocks>>) => {
    const blocks = peer.growth?.added ?? [];
    const message: Blocks = { type: "Blocks", blocks };
    return blocks.length === 0 ? [] : others(peer, from).map((to) => ({ to, message }));
  }),
] as const;

const receiveBlocks = [
  change((peer, { blocks }: Blocks) => grow(peer, blocks)),
  ...spread,
  // The sender of a block is asked for the way to it.
  send(({ chain, growth }, { from }: Received<Blocks>) =>
    growth!.missing === null
      ? null
      : { to: from, message: { type: "GetBlocks", want: growth!.missing, have: locator(chain) } },
  ),
  log("reorganised", ({ chain, growth }) => {
    const { left } = growth!;
    return left.length === 0
      ? null
      : { depth: left.length, fork: left.at(-1)!.height - 1, to: heightOf(chain) };
  }),
  log("rival", ({ chain, growth }) => {
    const rival = growth!.added.at(-1);
    if (!rival || growth!.left.length > 0 || rival.id === chain.tip) return null;
    const { height, miner } = rival;
    return { height, miner, mine: chain.blocks[chain.tip]!.miner, tip: heightOf(chain) };
  }),
  log("asks", ({ growth }, { from, blocks }: Received<Blocks>) =>
    growth!.missing === null ? null : { peer: from, height: blocks.at(-1)!.height },
  ),
] as const;

/** A payment is remembered and goes on; one that contradicts an earlier one does neither (first seen). */
const receivePayment = [
  change(({ pool }, { transaction }: Payment) => ({ pool: [...pool, transaction].slice(-POOL) })),
  sendEach((peer, { from, transaction }: Received<Payment>) =>
    others(peer, from).map((to) => ({ to, message: { type: "Payment", transaction } })),
  ),
] as const;

/** What every peer does with what it receives. `then`: and what it does afterwards. */
export const peerEvents = <A extends readonly object[], B extends readonly object[]>(then: {
  readonly blocks: A;
  readonly payment: B;
}) =>
  ({
    Blocks: { guard: "news", actions: [...receiveBlocks, ...then.blocks] },
    GetBlocks: {
      actions: send(({ chain }, { from, want, have }: Received<GetBlocks>) => {
        const blocks = between(chain, have, want);
        return blocks.length === 0 ? null : { to: from, message: { type: "Blocks", blocks } };
      }),
    },
    Payment: { guard: "first seen", actions: [...receivePayment, ...then.payment] },
  }) as const;

/** Asks all neighbours how far they are. A peer that comes back says how much of the chain its disk has kept. */
export const requestBlocksFromNeighbors = [
  sendEach(({ chain, config }) => {
    const message: GetBlocks = { type: "GetBlocks", want: null, have: locator(chain) };
    return config.neighbors.map((to) => ({ to, message }));
  }),
  log("joined", ({ chain }) => (heightOf(chain) === 0 ? null : { height: heightOf(chain) })),
] as const;

// ── Mining ────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * How long it takes to find the next block: each attempt succeeds with the same tiny probability, whatever was tried before, so the time
 * is exponentially distributed, and all blocks together are a Poisson process. It does not matter what block one mines on top of:
 * nothing is lost by changing over, and so the timer goes on.
 * @param share of all hash power, above 0.
 */
export function resultTime(settings: Settings, share: number, random: RandomValue): Micros {
  const mean = intervalIn(settings) / share;
  return Math.max(1, Math.round(mean * exponential(random)));
}

/** A miner's share of all hash power: the honest share that it has of what the attacker leaves. */
export function honestShare({ config, settings }: PeerContext): number {
  return (config.power ?? 0) * (1 - shareIn(settings));
}
