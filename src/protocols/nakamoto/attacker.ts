/**
 * A miner that attempts double spends (Nakamoto 2008 §11; Rosenfeld 2014). It secretly mines a block that pays a coin
 * to itself, and then pays the shop with the same coin. Once it has the goods and its secret branch is longer, it
 * publishes that branch, which reverses the payment. If it falls too far behind, it gives up and tries the next coin.
 *
 * It relays messages like any other peer, and all of its blocks are valid.
 */
import { protocol, type NodeId, type ProtocolNode, type Settings } from "#sdk";
import { heightOf, mined, spendingOf } from "./chain.ts";
import { intervalIn, shareIn } from "./settings.ts";
import type { Block, Goods, NakamotoMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as peer from "./peer.ts";
import { timeToNextBlock, type PeerConfig, type PeerContext } from "./peer.ts";

export interface AttackerConfig extends PeerConfig {
  readonly shop: NodeId;
  /** The attacker gives up when it's this many blocks behind the public branch. */
  readonly maxDeficit: number;
}

export interface AttackerContext extends PeerContext {
  readonly config: AttackerConfig;
  /** The number of the coin that it's trying to spend twice. */
  readonly coin: number;
  /** The unpublished blocks, oldest first. They are lost in a crash. */
  readonly secret: readonly Block[];
  /** The height of the shop's chain when it delivered the goods for this coin, or null until they arrive. */
  readonly delivered: number | null;
}

/**
 * Returns the secret branch's lead in blocks, which is negative if it's behind. The goods can arrive before the blocks
 * that confirmed the payment, so the height that the shop reported counts too.
 */
export function leadOf({ chain, secret, delivered }: AttackerContext): number {
  const last = secret.at(-1);
  return last ? last.height - Math.max(heightOf(chain), delivered ?? 0) : 0;
}

/** Creates the next secret block. The first one pays the coin to the attacker, and the others are empty. */
function nextSecret({ chain, secret, id, coin }: AttackerContext, now: number): Block {
  const last = secret.at(-1);
  if (!last) return mined(chain, chain.tip, id, [{ coin, to: id }], now);
  const withSecret = { ...chain, blocks: { ...chain.blocks, [last.id]: last } };
  return mined(withSecret, last.id, id, [], now);
}

type Attacker = ProtocolNode<NakamotoMessage, typeof logEvents, AttackerContext>;

const { machine, action, applySettings, restartTimer } = protocol<
  NakamotoMessage,
  typeof logEvents,
  AttackerContext
>()({
  initialContext: (boot) => ({
    ...peer.initialContext<AttackerConfig>(boot),
    coin: 0,
    secret: [],
    delivered: null,
  }),
  durable: ["chain", "coin"],
  guards: {
    ...peer.peerGuards,
    "no hash power": ({ settings }) => shareIn(settings) === 0,
    "has hash power": ({ settings }) => shareIn(settings) > 0,
    "mining rate changed": (attacker, { settings }: { readonly settings: Settings }) =>
      shareIn(settings) > 0 &&
      (shareIn(settings) !== shareIn(attacker.settings) ||
        intervalIn(settings) !== intervalIn(attacker.settings)),
    "no secret blocks": ({ secret }) => secret.length === 0,
    "for this coin": ({ secret, coin }, goods: Goods) => secret.length > 0 && goods.coin === coin,
    "has goods and is ahead": (attacker) => attacker.delivered !== null && leadOf(attacker) > 0,
    "too far behind": (attacker) => leadOf(attacker) <= -attacker.config.maxDeficit,
  },
  delays: {
    joining: ({ config }) => config.joining,
    mining: ({ settings }, random) => timeToNextBlock(settings, shareIn(settings), random),
  },
});

/** Discards the secret branch and moves on to the next coin, which reaches the disk only when it's spent. */
function startOver(node: Attacker): void {
  node.assign({ coin: node.context.coin + 1, secret: [], delivered: null }, { persist: false });
}

/** Sends an ordinary payment to the attacker's neighbors and to the shop. */
function pay(node: Attacker): void {
  const { config, coin } = node.context;
  node.send([...config.neighbors, config.shop], {
    type: "Payment",
    transaction: { coin, to: config.shop },
  });
}

function addSecretBlock(node: Attacker): void {
  node.assign({ secret: [...node.context.secret, nextSecret(node.context, node.now)] });
}

/** Summarizes the attack for a log event. */
function raceStatus(attacker: AttackerContext) {
  return { coin: attacker.coin, secret: attacker.secret.length, lead: leadOf(attacker) };
}

const startAttack = action((node) => {
  addSecretBlock(node);
  node.persist("coin");
  pay(node);
  node.log("attacks", raceStatus(node.context));
  node.restartTimer("mining");
});

const extendSecretBranch = action((node) => {
  addSecretBlock(node);
  node.log("mined-in-secret", raceStatus(node.context));
  node.restartTimer("mining");
});

const reactToBlocks = action((node) => {
  const { id, growth, secret, chain, coin } = node.context;
  // The honest miners can overtake a published branch before it reaches all of them.
  const undone = growth!.left
    .flatMap(({ transactions }) => transactions)
    .find(({ to }) => to === id);
  if (undone) node.log("outpaced", undone);
  // The payment may have been lost, so resend it until a block includes it.
  if (secret.length > 0 && spendingOf(chain, coin) === null) pay(node);
});

const recordDelivery = action((node, { height }: Goods) => node.assign({ delivered: height }));

const logPublishing = action((node) => node.log("published", raceStatus(node.context)));

const publish = action((node) => {
  peer.addBlocks(node, node.context.secret);
  startOver(node);
});

const giveUp = action((node) => {
  node.log("gave-up", raceStatus(node.context));
  startOver(node);
});

/** A miner that tries to spend each coin twice. Its node's `config` is an {@link AttackerConfig}. */
export const attackerNode = machine({
  id: "attacker",
  // A crash loses the secret branch, so every boot starts with a new coin.
  entry: action(startOver),
  initial: "joining",
  on: {
    Blocks: { guard: "has new blocks", actions: [action(peer.receiveBlocks), reactToBlocks] },
    GetBlocks: { actions: action(peer.sendMissingBlocks) },
    Payment: { guard: "first seen", actions: action(peer.receivePayment) },
  },
  states: {
    joining: {
      entry: action(peer.catchUp),
      after: {
        joining: [{ guard: "has hash power", target: "attacking" }, { target: "watching" }],
      },
    },
    watching: { always: { guard: "has hash power", target: "attacking" } },
    attacking: {
      initial: "preparing",
      always: { guard: "no hash power", target: "watching", actions: action(startOver) },
      on: {
        settings: [
          { guard: "mining rate changed", actions: [...applySettings(), restartTimer("mining")] },
          { actions: applySettings() },
        ],
      },
      after: {
        mining: [
          { guard: "no secret blocks", target: ".racing", actions: startAttack },
          { actions: extendSecretBranch },
        ],
      },
      states: {
        preparing: {},
        racing: {
          on: { Goods: { guard: "for this coin", actions: recordDelivery } },
          always: [
            {
              guard: "has goods and is ahead",
              target: "preparing",
              actions: [logPublishing, publish],
            },
            { guard: "too far behind", target: "preparing", actions: giveUp },
          ],
        },
      },
    },
  },
});
