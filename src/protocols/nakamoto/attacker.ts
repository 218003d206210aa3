/**
 * A miner that wants its money back (Nakamoto 2008 §11; Rosenfeld 2014). It finds a block in secret in which it keeps a coin for itself,
 * and then pays the shop with that very coin. The others put the payment into their chain; it mines on top of its own block. Once the
 * goods are here and the secret branch is the longer one, it publishes that: everybody changes over, and the payment has never been.
 * If it falls too far behind, it lets the branch go, has paid, and tries again with the next coin.
 *
 * It relays what it hears like any other peer, and breaks no rule that others could check.
 */
import { listProtocol, type NodeEvent, type NodeId, type Settings } from "#sdk";
import { heightOf, mined, spendingOf } from "./chain.ts";
import { intervalIn, shareIn } from "./lesson.ts";
import type { Block, Goods, Payment, NakamotoMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as peer from "./peer.ts";
import { resultTime, type PeerConfig, type PeerContext } from "./peer.ts";

export interface AttackerConfig extends PeerConfig {
  readonly shop: NodeId;
  /** How many blocks behind the public branch it gives up. */
  readonly maxDeficit: number;
}

export interface AttackerContext extends PeerContext {
  readonly config: AttackerConfig;
  /** The number of the coin that is to be spent twice. On disk. */
  readonly coin: number;
  /** Blocks that nobody else has seen, the oldest first. In memory only. */
  readonly secret: readonly Block[];
  /** The height of the shop's chain when it handed over the goods for this coin; null until they have come. */
  readonly delivered: number | null;
}

/**
 * By how many blocks the secret branch is longer than the public one; below 0: shorter. The goods may come before the blocks that the
 * shop has waited for: these count too.
 */
export function leadOf({ chain, secret, delivered }: AttackerContext): number {
  const last = secret.at(-1);
  return last ? last.height - Math.max(heightOf(chain), delivered ?? 0) : 0;
}

/** The next secret block: the first takes the coin back, each other stands on the one before. */
function nextSecret({ chain, secret, id, coin }: AttackerContext, now: number): Block {
  const last = secret.at(-1);
  if (!last) return mined(chain, chain.tip, id, [{ coin, to: id }], now);
  const withSecret = { ...chain, blocks: { ...chain.blocks, [last.id]: last } };
  return mined(withSecret, last.id, id, [], now);
}

/** The next coin, and nothing in hand. */
function startOver({ coin }: AttackerContext) {
  return { coin: coin + 1, secret: [], delivered: null };
}

const { machine, assign, applySettings, log, persist, restart, sendEach } = listProtocol<
  AttackerContext,
  typeof logEvents,
  NakamotoMessage
>()({
  guards: {
    ...peer.peerGuards,
    "no hash power": ({ settings }) => shareIn(settings) === 0,
    "hash power": ({ settings }) => shareIn(settings) > 0,
    "another rate": (attacker, { settings }: { readonly settings: Settings }) =>
      shareIn(settings) > 0 &&
      (shareIn(settings) !== shareIn(attacker.settings) ||
        intervalIn(settings) !== intervalIn(attacker.settings)),
    "nothing secret": ({ secret }) => secret.length === 0,
    "for this coin": ({ secret, coin }, goods: Goods) => secret.length > 0 && goods.coin === coin,
    "goods here, and ahead": (attacker) => attacker.delivered !== null && leadOf(attacker) > 0,
    "too far behind": (attacker) => leadOf(attacker) <= -attacker.config.maxDeficit,
  },
  delays: {
    joining: ({ config }) => config.joining,
    mining: ({ settings }, random) => resultTime(settings, shareIn(settings), random),
  },
});

/** Pays, as anybody would: its neighbours hear of it, and the shop itself. */
function payment({ config, coin }: AttackerContext) {
  const message: Payment = { type: "Payment", transaction: { coin, to: config.shop } };
  return [...config.neighbors, config.shop].map((to) => ({ to, message }));
}

const keepSecret = assign((attacker, { now }: NodeEvent) => ({
  secret: [...attacker.secret, nextSecret(attacker, now)],
}));

/** Noted before a branch is handed out or let go: it counts what was secret. */
const race = (attacker: AttackerContext) => ({
  coin: attacker.coin,
  secret: attacker.secret.length,
  lead: leadOf(attacker),
});

/** A miner that spends its coins twice. `config` of its node is {@link AttackerConfig}. */
export const attackerNode = machine({
  id: "attacker",
  context: ({ input }) => {
    // What was secret is lost in a crash; that coin is spent.
    const { coin = 0 } = input.disk as { readonly coin?: number };
    return {
      ...peer.initialContext<AttackerConfig>(input),
      coin: coin + 1,
      secret: [],
      delivered: null,
    };
  },
  initial: "joining",
  on: peer.peerEvents({
    blocks: [
      // The branch that it has published is left by itself, too: the others have found blocks faster than it got round.
      log("outpaced", ({ id, growth }) => {
        const left = growth!.left.flatMap(({ transactions }) => transactions);
        return left.find(({ to }) => to === id) ?? null;
      }),
      // A payment that is in no block yet may have been lost: it is sent again when a block comes without it.
      sendEach((attacker) =>
        attacker.secret.length > 0 && spendingOf(attacker.chain, attacker.coin) === null
          ? payment(attacker)
          : [],
      ),
    ],
    payment: [],
  }),
  states: {
    joining: {
      entry: peer.requestBlocksFromNeighbors,
      after: { joining: [{ guard: "hash power", target: "attacking" }, { target: "watching" }] },
    },
    watching: { always: { guard: "hash power", target: "attacking" } },
    attacking: {
      initial: "preparing",
      always: { guard: "no hash power", target: "watching", actions: assign(startOver) },
      on: {
        settings: [
          { guard: "another rate", actions: [...applySettings(), restart("mining")] },
          { actions: applySettings() },
        ],
      },
      after: {
        mining: [
          {
            guard: "nothing secret",
            target: ".racing",
            actions: [
              keepSecret,
              persist(({ coin }) => ({ coin })),
              sendEach(payment),
              log("attacks", race),
              restart("mining"),
            ],
          },
          { actions: [keepSecret, log("mined-in-secret", race), restart("mining")] },
        ],
      },
      states: {
        preparing: {},
        racing: {
          on: {
            Goods: {
              guard: "for this coin",
              actions: assign((_, { height }: Goods) => ({ delivered: height })),
            },
          },
          always: [
            {
              guard: "goods here, and ahead",
              target: "preparing",
              actions: [
                log("published", race),
                assign((attacker) => ({
                  ...peer.grow(attacker, attacker.secret),
                  ...startOver(attacker),
                })),
                ...peer.spread,
              ],
            },
            {
              guard: "too far behind",
              target: "preparing",
              actions: [log("gave-up", race), assign(startOver)],
            },
          ],
        },
      },
    },
  },
});
