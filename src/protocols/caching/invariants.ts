/** What readers may rely on, judged by what web servers were told. Each answer says which version of the database it is. */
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
  type Settings,
  type EventId,
  type World,
} from "#sdk";
import { LOADING, ttlIn } from "./cache.ts";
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

const { defineInvariant } = defineChecks<typeof logEvents, CachingMessage>();

// ── How old a read may be ─────────────────────────────────────────────────────────────────────────────────────

interface Write {
  readonly version: number;
  readonly value: unknown;
  readonly committed: Micros;
  /** When its web server was told; missing until then. */
  readonly returned?: Micros;
}

/** Beyond this many writes, every other old one is forgotten, so that the list still reaches back over any TTL. */
const REMEMBERED = 300;

function withWrite(writes: readonly Write[], write: Write): readonly Write[] {
  const kept =
    writes.length < REMEMBERED
      ? writes
      : writes.filter((_, i) => i % 2 === 0 || i > REMEMBERED / 2);
  return [...kept, write];
}

/** The version of the row that the database starts with. */
const FIRST_VERSION = 1;

/** With write-back, the cache orders the writes and answers without a version, so the value identifies the write. */
function cachedVersion(writes: readonly Write[], value: unknown, reported: unknown): unknown {
  if (typeof reported === "number" && reported <= FIRST_VERSION) return reported;
  return writes.findLast((write) => write.value === value)?.version;
}

/** Write-back answers before the database knows, and may lose what it has answered. */
const notWriteBack = ({ parameters }: Settings): boolean => parameters["policy"] !== "write-back";

/** No read may miss a write if it begins later than `due` says for that write. */
const readsFind = (info: InvariantInfo, due: (write: Write, settings: Settings) => Micros) =>
  defineInvariant<readonly Write[]>({
    ...info,
    guaranteed: notWriteBack,
    start: () => [],
    on: {
      log: {
        committed: (writes, { version, value }, { time }, { settings }) =>
          notWriteBack(settings) ? withWrite(writes, { version, value, committed: time }) : writes,
        "kept-back"(writes, { value }, { time }) {
          const version = (writes.at(-1)?.version ?? FIRST_VERSION) + 1;
          return withWrite(writes, { version, value, committed: time });
        },
      },
      return(writes, { node, id, time, data: result }, { settings }) {
        const { operation, outcome, value, data, began } = result;
        if (outcome !== "ok") return writes;
        const version = notWriteBack(settings)
          ? data?.["version"]
          : cachedVersion(writes, operation.value ?? value, data?.["version"]);
        if (typeof version !== "number") return writes;
        if (operation.f === "write")
          return writes.map((it) => (it.version === version ? { returned: time, ...it } : it));
        const missed = writes.find((it) => it.version > version && due(it, settings) < began);
        if (!missed) return writes;
        const text = staleRead(node, version, began, missed);
        return violated({ ...text, nodes: [node], events: [id] });
      },
    },
  });

export const noStaleReads = readsFind(
  { ...invariantInfo.noStaleReads, assumes: [disksSurvive] },
  ({ returned }) => returned ?? Infinity,
);

/** The cache's clock may be a little off. */
const SLACK = 1.1;

export const boundedStaleness = readsFind(
  { ...invariantInfo.boundedStaleness, assumes: [disksSurvive, clocksAgree, timersFire(SECOND)] },
  ({ committed }, settings) => committed + SLACK * ttlIn(settings),
);

// ── What the database has to bear ─────────────────────────────────────────────────────────────────────────────

const over = () => null;

/** Remembers which web server was sent to the database, and when. */
export const oneLoad = defineInvariant<{ readonly by: NodeId; readonly at: Micros } | null>({
  ...invariantInfo.oneLoad,
  assumes: [clocksAgree],
  start: () => null,
  on: {
    crash: (load, { node }) => (node === "cache" ? null : load),
    deliver: { Set: over },
    send: {
      Deleted: over,
      Stored: over,
      Miss(load, _, { peer, time, id }) {
        if (!load || time - load.at > LOADING / SLACK) return { by: peer, at: time };
        const text = secondLoad(load.by, load.at, peer);
        return violated({ ...text, nodes: [load.by, peer], events: [id] });
      },
    },
  },
});

// ── What a crash may take ─────────────────────────────────────────────────────────────────────────────────────

/** The newest write that a web server was told is done. */
interface Confirmed {
  readonly by: NodeId;
  readonly value: unknown;
  readonly version: number;
  readonly event: EventId;
}

/** Returns the row on the database’s disk. */
const rowIn = (world: World) =>
  (world.node("db").disk as Partial<Database>).row ?? { value: null, version: 0 };

/** Reports a violation unless the database has the write or a newer one. */
function checkStored(write: Confirmed | null, event: EventId, world: World) {
  if (write === null || rowIn(world).version >= write.version) return write;
  const { by, value } = write;
  return violated({ ...writeLost(by, value), nodes: [by, "db"], events: [write.event, event] });
}

/** Reads the database’s disk whenever a write is confirmed and whenever a node restarts. */
export const durable = defineInvariant<Confirmed | null>({
  ...invariantInfo.durable,
  guaranteed: notWriteBack,
  assumes: [disksSurvive],
  start: () => null,
  on: {
    restart: (newest, { id }, world) => checkStored(newest, id, world),
    return(newest, { node, id, data: { operation, outcome, data } }, world) {
      if (operation.f !== "write" || outcome !== "ok") return newest;
      const row = rowIn(world);
      // A write-back cache confirms a write without a version.
      const reported = data?.["version"] as number | null;
      if (reported === null && row.value !== operation.value)
        return violated({ ...onlyCached(node), nodes: [node, "cache"], events: [id] });
      const version = reported ?? row.version;
      if (newest !== null && newest.version > version) return newest;
      return checkStored({ by: node, value: operation.value, version, event: id }, id, world);
    },
  },
});
