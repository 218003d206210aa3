/** The guarantees of a cache, checked against the responses that web servers get. Each response carries a version. */
import {
  clocksAgree,
  defineChecks,
  disksSurvive,
  SECOND,
  timersFire,
  violated,
  type InvariantInfo,
  type Micros,
  type NodeId,
  type EventId,
  type World,
} from "#sdk";
import { LEASE_TIMEOUT, ttlIn } from "./cache.ts";
import type { Database } from "./database.ts";
import {
  invariantInfo,
  onlyCached,
  secondLoad,
  staleRead,
  writeLost,
  type logEvents,
} from "./text.ts";
import type { CachingMessage } from "./messages.ts";
import {
  missedWrite,
  notWriteBack,
  onceAcknowledged,
  withAcknowledgment,
  withWrite,
  type Deadline,
  type Write,
} from "./writes.ts";

const { defineInvariant } = defineChecks<typeof logEvents, CachingMessage>();

/** Builds an invariant that requires every read to see the writes whose deadline passed before the read began. */
const freshnessInvariant = (info: InvariantInfo, due: Deadline) =>
  defineInvariant<readonly Write[]>({
    ...info,
    guaranteed: notWriteBack,
    start: () => [],
    on: {
      log: {
        committed: (writes, row, { time }, { settings }) =>
          notWriteBack(settings) ? withWrite(writes, row, time) : writes,
        "kept-back": (writes, { value }, { time }) => withWrite(writes, { value }, time),
      },
      return(writes, { node, id, time, data: result }, { settings }) {
        if (result.operation.f === "write")
          return withAcknowledgment(writes, result, time, settings);
        const missed = missedWrite(writes, result, due, settings);
        if (!missed) return writes;
        const text = staleRead(node, result, missed);
        return violated({ ...text, nodes: [node], events: [id] });
      },
    },
  });

export const noStaleReads = freshnessInvariant(
  { ...invariantInfo.noStaleReads, assumes: [disksSurvive] },
  onceAcknowledged,
);

/** This factor allows for drift in the cache's clock. */
const DRIFT_MARGIN = 1.1;

export const boundedStaleness = freshnessInvariant(
  { ...invariantInfo.boundedStaleness, assumes: [disksSurvive, clocksAgree, timersFire(SECOND)] },
  ({ committed }, settings) => committed + DRIFT_MARGIN * ttlIn(settings),
);

const endLoad = () => null;

/** Remembers which web server was sent to the database, and when. */
export const oneLoad = defineInvariant<{ readonly by: NodeId; readonly at: Micros } | null>({
  ...invariantInfo.oneLoad,
  assumes: [clocksAgree],
  start: () => null,
  on: {
    crash: (load, { node }) => (node === "cache" ? null : load),
    deliver: { Set: endLoad },
    send: {
      Deleted: endLoad,
      Stored: endLoad,
      Miss(load, _, { peer, time, id }) {
        if (!load || time - load.at > LEASE_TIMEOUT / DRIFT_MARGIN) return { by: peer, at: time };
        const text = secondLoad(load.by, load.at, peer);
        return violated({ ...text, nodes: [load.by, peer], events: [id] });
      },
    },
  },
});

/** The newest write that was acknowledged to a web server. */
interface Acknowledged {
  readonly by: NodeId;
  readonly value: unknown;
  readonly version: number;
  readonly event: EventId;
}

/** Returns the row on the database’s disk. */
const rowIn = (world: World) =>
  (world.node("db").disk as Partial<Database>).row ?? { value: null, version: 0 };

/** Reports a violation unless the database has the write or a newer one. */
function checkStored(write: Acknowledged | null, event: EventId, world: World) {
  if (write === null || rowIn(world).version >= write.version) return write;
  const { by, value } = write;
  return violated({ ...writeLost(by, value), nodes: [by, "db"], events: [write.event, event] });
}

/** Reads the database’s disk whenever a write is acknowledged and whenever a node restarts. */
export const durable = defineInvariant<Acknowledged | null>({
  ...invariantInfo.durable,
  guaranteed: notWriteBack,
  assumes: [disksSurvive],
  start: () => null,
  on: {
    restart: (newest, { id }, world) => checkStored(newest, id, world),
    return(newest, { node, id, data: { operation, outcome, data } }, world) {
      if (operation.f !== "write" || outcome !== "ok") return newest;
      const row = rowIn(world);
      // A write-back cache acknowledges a write without a version.
      const reported = data?.["version"] as number | null;
      if (reported === null && row.value !== operation.value)
        return violated({ ...onlyCached(node), nodes: [node, "cache"], events: [id] });
      const version = reported ?? row.version;
      if (newest !== null && newest.version > version) return newest;
      return checkStored({ by: node, value: operation.value, version, event: id }, id, world);
    },
  },
});
