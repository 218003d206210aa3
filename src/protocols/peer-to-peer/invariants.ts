/** The swarm's invariants: the server repeats no chunk until it has uploaded all of them, and peers reciprocate. */
import {
  defineChecks,
  disksSurvive,
  withoutEntry,
  nodeSelectors,
  violated,
  type EventId,
  type NodeId,
} from "#sdk";
import { hasMore, isWhole } from "./bitfield.ts";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { PEER, SERVER, type SwarmMessage, type SwarmNode } from "./state.ts";

const { defineInvariant } = defineChecks<typeof logEvents, SwarmMessage>();
const peers = nodeSelectors<SwarmNode>(PEER);

/** Remembers the server's first upload of each chunk. */
export const eachChunkOnce = defineInvariant<ReadonlyMap<number, EventId>>({
  ...invariantInfo.eachChunkOnce,
  assumes: [disksSurvive],
  start: () => new Map(),
  on: {
    send: {
      Piece(firsts, { chunk, have }, { node, peer, id }) {
        if (node !== SERVER || firsts.size === have.length) return firsts;
        const first = firsts.get(chunk);
        if (first === undefined) return new Map(firsts).set(chunk, id);
        return violated({
          ...verdicts.again(chunk, have.length - firsts.size),
          nodes: [node, peer],
          events: [first, id],
        });
      },
    },
  },
});

/** Remembers the peers whose latest unchoke skipped a neighbor that had uploaded to them. */
export const reciprocation = defineInvariant<ReadonlyMap<NodeId, EventId>>({
  ...invariantInfo.reciprocation,
  assumes: [disksSurvive],
  start: () => new Map(),
  on: {
    send: {
      Unchoke(skips, { have }, { node, peer, id }, world) {
        if (isWhole(have)) return skips;
        const { givers, declined } = peers.getContext(world.node(node))!;
        const waits = (giver: NodeId): boolean =>
          !declined.includes(giver) && hasMore(have, peers.contextOrDisk(world.node(giver)).have);
        const skipped = givers.includes(peer) ? undefined : givers.find(waits);
        const before = skips.get(node);
        if (skipped === undefined) return before === undefined ? skips : withoutEntry(skips, node);
        if (before === undefined) return new Map(skips).set(node, id);
        return violated({
          ...verdicts.passedOver(node, skipped, peer),
          nodes: [node, skipped, peer],
          events: [before, id],
        });
      },
    },
  },
});
