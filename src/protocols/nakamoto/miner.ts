/**
 * An honest miner in Bitcoin's protocol (Nakamoto 2008 §5). It extends the longest chain that it knows with a block of
 * pending payments, and sends that block to its neighbors. If two blocks are found at about the same time, each miner
 * stays with the one that it saw first until one branch is longer.
 *
 * This variant computes no hashes. The time to the next block is drawn from the distribution that hashing produces,
 * and a block's ID is a fingerprint of its contents. The difficulty is constant, so the longest chain has the most
 * work. Blocks are pushed to neighbors, whereas Bitcoin announces them first.
 */
import { protocol } from "#sdk";
import { mined } from "./chain.ts";
import type { logEvents } from "./text.ts";
import * as peer from "./peer.ts";
import { timeToNextBlock, honestShare, type PeerConfig, type PeerContext } from "./peer.ts";
import type { NakamotoMessage } from "./messages.ts";

const { action, applySettings, machine } = protocol<
  NakamotoMessage,
  typeof logEvents,
  PeerContext
>()({
  initialContext: peer.initialContext<PeerConfig>,
  durable: ["chain"],
  guards: peer.peerGuards,
  delays: {
    joining: ({ config }) => config.joining,
    mining: (miner, random) => timeToNextBlock(miner.settings, honestShare(miner), random),
  },
});

const publishBlock = action((node) => {
  const { chain, id, pool } = node.context;
  const block = mined(chain, chain.tip, id, pool, node.now);
  peer.addBlocks(node, [block]);
  node.log("found", { height: block.height, coins: block.transactions.map(({ coin }) => coin) });
  node.restartTimer("mining");
});

/** An honest miner. Its node's `config` is a {@link PeerConfig}. */
export const minerNode = machine({
  id: "miner",
  initial: "joining",
  on: {
    // The time to the next block is memoryless, so it can be drawn again at any moment.
    settings: { actions: applySettings({ share: ["mining"], interval: ["mining"] }) },
    Blocks: { guard: "has new blocks", actions: action(peer.receiveBlocks) },
    GetBlocks: { actions: action(peer.sendMissingBlocks) },
    Payment: { guard: "first seen", actions: action(peer.receivePayment) },
  },
  states: {
    joining: { entry: action(peer.catchUp), after: { joining: { target: "mining" } } },
    mining: { after: { mining: { actions: publishBlock } } },
  },
});
