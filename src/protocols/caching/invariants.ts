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
} from "#sdk";
import { LOADING, ttlIn } from "./cache.ts";
import { invariantInfo, onlyCached, secondLoad, staleRead, type logEvents } from "./text.ts";
import type { CachingMessage } from "./messages.ts";

const { defineInvariant } = defineChecks<typeof logEvents, CachingMessage>();

// ── How old a read may be ─────────────────────────────────────────────────────────────────────────────────────

interface Write {
  readonly version: number;
  readonly committed: Micros;
  /** When its web server was told; missing until then. */
  readonly returned?: Micros;
}

/** Enough for any copy that is still alive. */
const REMEMBERED = 300;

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
        committed: (writes, { version }, { time }) =>
          [...writes, { version, committed: time }].slice(-REMEMBERED),
      },
      return(writes, { node, id, time, data: { operation, data, began } }, { settings }) {
        const version = data?.["version"];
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

export const durable = defineInvariant<null>({
  ...invariantInfo.durable,
  guaranteed: notWriteBack,
  start: () => null,
  on: {
    return(_, { node, id, data: { operation, data } }) {
      if (operation.f !== "write" || data?.["version"] !== null) return null;
      return violated({ ...onlyCached(node), nodes: [node, "cache"], events: [id] });
    },
  },
});
