/**
 * An honest miner of Bitcoin's protocol (Nakamoto 2008 §5): it works on the next block on top of the longest chain that it knows, with
 * every payment that it has heard of; a miner that finds one sends it to its neighbours, and they go on from there. Two that are found at about the
 * same time fork the chain; each miner stays on the one that it saw first until one branch is longer.
 *
 * In this variant nobody computes a hash: the time to the next block is drawn from the distribution that hashing has, and a block's id
 * is a fingerprint of what it holds. All blocks are equally hard, so the longest chain is the one with the most work. Blocks are sent
 * unasked; Bitcoin today announces them first.
 */
import { listProtocol } from "#sdk";
import { mined } from "./chain.ts";
import type { logEvents } from "./text.ts";
import * as peer from "./peer.ts";
import { resultTime, honestShare, type PeerConfig, type PeerContext } from "./peer.ts";
import type { NakamotoMessage } from "./messages.ts";

const { assign, applySettings, machine, log, restart } = listProtocol<
  PeerContext,
  typeof logEvents,
  NakamotoMessage
>()({
  guards: peer.peerGuards,
  delays: {
    joining: ({ config }) => config.joining,
    mining: (miner, random) => resultTime(miner.settings, honestShare(miner), random),
  },
});

/** An honest miner. `config` of its node is `PeerConfig`. */
export const minerNode = machine({
  id: "miner",
  context: ({ input }) => ({ ...peer.initialContext<PeerConfig>(input) }),
  initial: "joining",
  on: {
    // Time to the next block has no memory: it may be drawn anew at any moment.
    settings: { actions: applySettings({ share: ["mining"], interval: ["mining"] }) },
    ...peer.peerEvents({ blocks: [], payment: [] }),
  },
  states: {
    joining: { entry: peer.requestBlocksFromNeighbors, after: { joining: { target: "mining" } } },
    mining: {
      after: {
        mining: {
          actions: [
            assign((miner, { now }) => {
              const { chain, id, pool } = miner;
              return peer.grow(miner, [mined(chain, chain.tip, id, pool, now)]);
            }),
            ...peer.spread,
            log("found", ({ growth }) => {
              const { height, transactions } = growth!.added[0]!;
              return { height, coins: transactions.map(({ coin }) => coin) };
            }),
            restart("mining"),
          ],
        },
      },
    },
  },
});
