/** Counts the writes that a write-back cache accepts and then loses in a crash, and marks them at their web servers. */
import {
  badAbove,
  defineChecks,
  metricValue,
  nodeSelectors,
  type NodeId,
  type WrongAnswer,
} from "#sdk";
import type { Cache } from "./cache.ts";
import type { CachingMessage, Lease } from "./messages.ts";
import type { logEvents } from "./text.ts";

interface Losses {
  /** The writes that haven't reached the database. A flush covers every write up to its lease. */
  readonly dirty: readonly {
    readonly client: NodeId;
    readonly op: number;
    readonly lease: Lease;
  }[];
  /** The number of each web server's last write, so that a duplicate doesn't count again. */
  readonly accepted: Readonly<Record<NodeId, number>>;
  readonly count: number;
  readonly wrongAnswers: readonly WrongAnswer[];
}

/** How many lost writes stay marked. */
const KEPT = 40;

const caches = nodeSelectors<Cache>("cache");
const { defineMetric } = defineChecks<typeof logEvents, CachingMessage>();

export const lostWrites = defineMetric<Losses>({
  id: "lost-writes",
  start: () => ({ dirty: [], accepted: {}, count: 0, wrongAnswers: [] }),
  on: {
    send: {
      Stored(state, { op, version }, { peer: client }, world) {
        if (version !== null || op <= (state.accepted[client] ?? 0)) return state;
        const lease = caches.getContext(caches.one(world))!.since;
        const dirty = [...state.dirty, { client, op, lease }];
        return { ...state, dirty, accepted: { ...state.accepted, [client]: op } };
      },
    },
    deliver: {
      Update: (state, { lease }) => ({
        ...state,
        dirty: state.dirty.filter((write) => write.lease > lease),
      }),
    },
    crash(state, { node }, world) {
      if (node !== "cache") return state;
      // A flush that's already in flight outlives the cache.
      const flushes = (world.arriving() as readonly CachingMessage[]).filter(
        (message) => message.type === "Update",
      );
      const lost = state.dirty
        .filter((write) => flushes.every(({ lease }) => lease < write.lease))
        .map(({ client, op }) => ({ client, op, note: "lost" }));
      const wrongAnswers = [...state.wrongAnswers, ...lost].slice(-KEPT);
      return { ...state, dirty: [], count: state.count + lost.length, wrongAnswers };
    },
  },
  read: ({ count, wrongAnswers }) => [
    metricValue("lost-writes", "writes lost in cache crashes", count, {
      ...badAbove(0),
      wrongAnswers,
    }),
  ],
});
