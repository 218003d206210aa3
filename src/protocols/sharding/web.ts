/**
 * The web server generates the load. Every second, it sends its visitors' reads in one batch per shard. If a shard
 * refuses some keys, it fetches the map and retries them. A read fails if it's unanswered after three seconds.
 */
import {
  between,
  drawAgain,
  happens,
  SECOND,
  numberOf,
  protocol,
  type NodeId,
  type RandomValue,
  type Settings,
  type Micros,
  type ProtocolNode,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { DIRECTORY, SHARD, type ReceivedMessage, type ShardingMessage } from "./messages.ts";
import { evenMap, rangeAt, slotOf, SLOTS, type RangeMap } from "./ranges.ts";

/** A read fails when this many newer batches have begun. */
const TIMEOUT_BATCHES = 3;
export const HOT_KEY = 420;
/** The number of keys that hold the hot value once it’s salted. */
export const SALTS = 10;
export const SCANNED = [420, 421, 422, 423, 424, 425];

/** Reads of one batch that were sent to one shard. */
interface Lookup {
  readonly shard: NodeId;
  readonly batch: number;
  /** When the visitors asked, in µs on the web server’s monotonic clock. */
  readonly began: Micros;
  readonly keys: readonly number[];
}

/** The outcome of the reads that were sent to one shard. Failed reads were shed or timed out. */
export interface LookupResult {
  readonly shard: NodeId;
  readonly batch: number;
  readonly answered: number;
  readonly failed: number;
  /** How many reads were for keys that the shard doesn’t own. They are sent again. */
  readonly refused: number;
  /** How long the visitors waited, in µs on the web server’s clock. */
  readonly waited: Micros;
}

export interface Web extends Pick<Settings, "parameters"> {
  readonly map: RangeMap;
  readonly version: number;
  readonly batch: number;
  /** The ID of the last request. It starts at the monotonic clock’s value, so that a restart doesn’t reuse an ID. */
  readonly lastId: number;
  /** The requests that wait for a response. */
  readonly open: readonly (Lookup & { readonly id: number })[];
  /** The refused reads, which wait for a new map. */
  readonly refused: readonly Lookup[];
}

/** Returns the keys that visitors read in this second. */
function visits({ parameters, batch }: Web, random: RandomValue): readonly number[] {
  const hotShare = numberOf(parameters["hot-share"]);
  /** Sends the fraction `share` of the reads to `count` keys starting at `first`, and the rest to any key. */
  const skewed = (share: number, first: number, count: number) =>
    Array<number>(numberOf(parameters["reads"]) * numberOf(parameters["shards"]))
      .fill(0)
      .map((_, i) =>
        happens(drawAgain(random, 2 * i), share)
          ? between(drawAgain(random, 2 * i + 1), first, first + count - 1) % SLOTS
          : between(drawAgain(random, 2 * i + 1), 0, SLOTS - 1),
      );
  const patterns: Record<string, () => readonly number[]> = {
    "hot-range": () => skewed(0.6, 0, 100),
    even: () => skewed(0, 0, 1),
    newest: () => skewed(1, 740 + 20 * batch, 20),
    "hot-key": () => skewed(hotShare, HOT_KEY, 1),
    salted: () => skewed(hotShare, HOT_KEY, SALTS),
    scan: () => SCANNED,
  };
  return patterns[parameters["traffic"]!]?.() ?? [];
}

type WebNode = ProtocolNode<ShardingMessage, typeof logEvents, Web>;

/** Sends each key to the shard that owns it according to the cached map. */
function route(node: WebNode, { batch, began, keys }: Omit<Lookup, "shard">): void {
  const web = node.context;
  const byShard: Record<NodeId, number[]> = {};
  for (const key of keys) (byShard[rangeAt(web.map, slotOf(key, web))!.owner] ??= []).push(key);
  const sent = Object.entries(byShard).map(([shard, own], i) => {
    return { id: web.lastId + 1 + i, shard, batch, began, keys: own };
  });
  node.assign({ lastId: web.lastId + sent.length, open: [...web.open, ...sent] });
  for (const { id, shard, keys: own } of sent)
    node.send(shard, { type: "Read", id, batch, keys: own });
}

function logResult(node: WebNode, lookup: Lookup, answered: number, refused: number): void {
  const { shard, batch, began, keys } = lookup;
  const failed = keys.length - answered - refused;
  node.log("reads-ended", {
    shard,
    batch,
    answered,
    failed,
    refused,
    waited: node.monotonic - began,
  });
}

const { machine, action } = protocol<ShardingMessage, typeof logEvents, Web>()({
  initialContext: ({ settings, members, monotonic }) => ({
    parameters: settings.parameters,
    map: evenMap(members[SHARD]!),
    version: 0,
    batch: Math.floor(monotonic / SECOND),
    lastId: monotonic,
    open: [],
    refused: [],
  }),
  guards: {
    "not waiting for it": ({ open }, values: ReceivedMessage<"Values">) =>
      !open.some(({ id }) => id === values.id),
    "keys refused": (_, { refused }: ReceivedMessage<"Values">) => refused.length > 0,
    "not older": (web, { version }: ReceivedMessage<"Map">) => version >= web.version,
  },
  delays: { nextBatch: () => SECOND },
});

const sendBatch = action((node) => {
  const { open, refused } = node.context;
  const batch = node.context.batch + 1;
  const isRecent = (lookup: Lookup) => batch - lookup.batch < TIMEOUT_BATCHES;
  for (const lookup of [...open, ...refused]) if (!isRecent(lookup)) logResult(node, lookup, 0, 0);
  node.assign({ batch, open: open.filter(isRecent), refused: refused.filter(isRecent) });
  route(node, { batch, began: node.monotonic, keys: visits(node.context, node.random) });
  node.restartTimer("nextBatch");
});

const receiveValues = action((node, { id, served, refused: keys }: ReceivedMessage<"Values">) => {
  const { open, refused } = node.context;
  const lookup = open.find((request) => request.id === id)!;
  node.assign({ open: open.filter((request) => request !== lookup) });
  logResult(node, lookup, served, keys.length);
  if (keys.length === 0) return;
  node.assign({ refused: [...refused, { ...lookup, keys }] });
  node.send(DIRECTORY, { type: "GetMap" });
});

const retry = action((node, { map, version }: ReceivedMessage<"Map">) => {
  const { refused } = node.context;
  node.assign({ map, version, refused: [] });
  for (const lookup of refused) route(node, lookup);
});

export const webNode = machine({
  id: "web",
  after: { nextBatch: { actions: sendBatch } },
  on: {
    Values: [
      { guard: "not waiting for it" },
      { guard: "keys refused", target: ".outdated", actions: receiveValues },
      { actions: receiveValues },
    ],
    Map: { guard: "not older", target: ".routing", actions: retry },
  },
  initial: "routing",
  states: { routing: {}, outdated: {} },
});
