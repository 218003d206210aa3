/**
 * A shard serves the keys in its ranges and refuses all others. It moves a range like Spanner's Movedir (Corbett et
 * al. 2012, §2.2): it sends a copy while it keeps serving, and then it stops serving and hands over the changes. The
 * directory repeats its order until the move is done. Reads and writes wait in a queue, which polls and moves
 * bypass.
 */
import { protocol, ruleOn, type ProtocolNode, type Settings } from "#sdk";
import type { logEvents } from "./text.ts";
import {
  answer,
  CATCH_UP,
  DIRECTORY,
  FENCE,
  type Hits,
  type Move,
  type ReceivedMessage,
  type Rows,
  type ShardingMessage,
} from "./messages.ts";
import { durationOf, planService, type Job, type Service } from "./queue.ts";
import { assign, contains, rangeAt, slotOf, without, type RangeMap } from "./ranges.ts";

/** What a shard has on disk. */
export interface Stored {
  readonly ranges: RangeMap;
  readonly rows: Rows;
  /** The version of the latest move that this shard completed. */
  readonly version: number;
  readonly outgoing: Move | null;
  /** Whether the new owner has confirmed the copy of the outgoing range. */
  readonly copied: boolean;
  /** Rows written since the outgoing move began. */
  readonly changes: Rows;
  /** A copy of a range that this shard doesn't serve yet. */
  readonly incoming: { readonly move: Move; readonly rows: Rows } | null;
}

export interface Shard extends Stored, Settings {
  readonly hits: Hits;
  /** The waiting requests, oldest first. A crash loses them. */
  readonly queue: readonly Job[];
  readonly service: Service | null;
}

/** The most batches of hits to keep, which bounds memory if the directory stops polling. */
const BATCHES_KEPT = 8;
const NOT_MOVING = { outgoing: null, copied: false, changes: {} };
export const EMPTY: Stored = { ranges: [], rows: {}, version: 0, incoming: null, ...NOT_MOVING };

type Request = ReceivedMessage<"ClientRequest">;
type MoveMessage = Pick<ReceivedMessage<"Move">, "move">;

const rangeOf = (shard: Shard, key: number | string) => rangeAt(shard.ranges, slotOf(key, shard));
const requestOf = ({ service }: Shard) => service!.job as Request;
const ownKeys = (shard: Shard, keys: readonly number[]) =>
  keys.filter((key) => rangeOf(shard, key));
const isOutgoing = (shard: Shard, key: string) =>
  contains(shard.outgoing!.range, slotOf(key, shard));
const rowsWhere = (rows: Rows, wanted: (key: string) => boolean): Rows =>
  Object.fromEntries(Object.entries(rows).filter(([key]) => wanted(key)));

type ShardNode = ProtocolNode<ShardingMessage, typeof logEvents, Shard>;

const { machine, action } = protocol<ShardingMessage, typeof logEvents, Shard>()({
  initialContext: ({ settings }) => ({ ...EMPTY, ...settings, hits: [], queue: [], service: null }),
  durable: ["ranges", "rows", "version", "outgoing", "copied", "changes", "incoming"],
  guards: {
    "doesn't own the key": (shard, { operation }: Request) => !rangeOf(shard, operation.key!),
    "work is waiting": ({ queue, service }) => service === null && queue.length > 0,
    "serves a batch": ({ service }) => service!.job.type === "Read",
    "key has moved": (shard) => !rangeOf(shard, requestOf(shard).operation.key!),
    "is a new write"(shard) {
      const { from, op, operation } = requestOf(shard);
      return operation.f === "write" && op > (shard.rows[operation.key!]?.writers[from] ?? 0);
    },
    "already done": ({ version }, { move }: MoveMessage) => move.version <= version,
    "owns the range": ({ ranges }, { move }: MoveMessage) =>
      rangeAt(ranges, move.range.low) !== undefined,
    "is the current move": ({ outgoing }, { move }: MoveMessage) =>
      move.version === outgoing?.version,
    "has the copy": ({ incoming }, { move }: MoveMessage) =>
      move.version === incoming?.move.version,
    "has a move": ({ outgoing }) => outgoing !== null,
    "copy confirmed": ({ copied }) => copied,
  },
});

const refusal = ({ op }: Request) => answer(op, { ok: false, leader: DIRECTORY });

/** Answers the job in service and frees the worker. */
function finish(node: ShardNode, message: ShardingMessage): void {
  node.send(node.context.service!.job.from, message);
  node.assign({ service: null });
}

const refuse = action((node, request: Request) => node.reply(refusal(request)));
const refuseQueued = action((node) => finish(node, refusal(requestOf(node.context))));

const enqueue = action((node, job: Job) => node.assign({ queue: [...node.context.queue, job] }));

/** The balancer needs the demand, so reads count when they arrive, even if they are shed later. */
const countHits = action((node, { keys }: ReceivedMessage<"Read">) => {
  const shard = node.context;
  const slots = ownKeys(shard, keys).map((key) => slotOf(key, shard));
  node.assign({ hits: [...shard.hits, slots].slice(-BATCHES_KEPT) });
});

const startService = action((node) => {
  const shard = node.context;
  const [job, ...queue] = shard.queue as [Job, ...Job[]];
  const keys = job.type === "Read" ? ownKeys(shard, job.keys).length : 1;
  const service = planService(shard, job, keys, node.monotonic);
  node.assign({ queue, service });
  node.setTimer("serviceTime", durationOf(shard, service));
});

const write = action((node) => {
  const { rows, changes, outgoing } = node.context;
  const { from, op, operation } = requestOf(node.context);
  const key = operation.key!;
  const row = { value: operation.value, writers: { ...rows[key]?.writers, [from]: op } };
  node.assign({
    rows: { ...rows, [key]: row },
    ...(outgoing && { changes: { ...changes, [key]: row } }),
  });
  node.log("stored", operation);
});

const respond = action((node) => {
  const shard = node.context;
  const { op, operation } = requestOf(shard);
  const key = operation.key!;
  const read = operation.f === "read" && { reads: key, value: shard.rows[key]?.value ?? null };
  finish(node, answer(op, { range: rangeOf(shard, key)!, ...read }));
});

const respondToBatch = action((node) => {
  const shard = node.context;
  const { id, keys } = shard.service!.job as ReceivedMessage<"Read">;
  const served = ownKeys(shard, keys).slice(0, shard.service!.count);
  const refused = keys.filter((key) => !rangeOf(shard, key));
  const rows = rowsWhere(shard.rows, (key) => served.includes(+key));
  finish(node, { type: "Values", id, rows, served: served.length, refused });
});

const sendLoad = action((node, { round }: ReceivedMessage<"Poll">) => {
  node.reply({ type: "Load", round, hits: node.context.hits });
  node.assign({ hits: [] });
});

/** Sends the rows of `source` that are in the outgoing range to the new owner. */
function sendRows(node: ShardNode, type: "Copy" | "Handover", source: Rows): void {
  const move = node.context.outgoing!;
  const rows = rowsWhere(source, (key) => isOutgoing(node.context, key));
  node.send(move.range.owner, { type, move, rows });
}

const beginMove = action((node, { move }: MoveMessage) => node.assign({ outgoing: move }));
const sendCopy = action((node) => sendRows(node, "Copy", node.context.rows));

const keepCopy = action((node, { move, rows }: ReceivedMessage<"Copy">) => {
  node.assign({ incoming: { move, rows } });
  node.reply({ type: "Copied", move });
});

/** Stops serving the outgoing range, unless that rule is off. */
const fence = action((node, { move }: MoveMessage) => {
  const fences = ruleOn(node.context, FENCE);
  node.assign({
    copied: true,
    ...(fences && { ranges: without(node.context.ranges, move.range) }),
  });
  if (fences) node.log("fenced", move);
});

const handOver = action((node) => {
  sendRows(node, "Handover", ruleOn(node.context, CATCH_UP) ? node.context.changes : {});
});

const takeOver = action((node, { move, rows }: ReceivedMessage<"Handover">) => {
  const shard = node.context;
  node.assign({
    ranges: assign(shard.ranges, move.range),
    rows: { ...shard.rows, ...shard.incoming!.rows, ...rows },
    version: move.version,
    incoming: null,
  });
  node.log("took-over", move);
});

const accept = action((node, { move }: MoveMessage) => node.reply({ type: "Accepted", move }));

/** Deletes the outgoing range's rows, now that the new owner has them. */
const release = action((node, { move }: MoveMessage) => {
  const shard = node.context;
  node.assign({
    ranges: without(shard.ranges, move.range),
    rows: rowsWhere(shard.rows, (key) => !isOutgoing(shard, key)),
    version: move.version,
    ...NOT_MOVING,
  });
  node.log("released", move);
});

const report = action((node, { move }: MoveMessage) =>
  node.send(DIRECTORY, { type: "Moved", move }),
);

export const shardNode = machine({
  id: "shard",
  always: { guard: "work is waiting", actions: startService },
  on: {
    ClientRequest: [{ guard: "doesn't own the key", actions: refuse }, { actions: enqueue }],
    Read: { actions: [countHits, enqueue] },
    // A range can move while a request waits, so the shard checks again before it answers.
    serviceTime: [
      { guard: "serves a batch", actions: respondToBatch },
      { guard: "key has moved", actions: refuseQueued },
      { guard: "is a new write", actions: [write, respond] },
      { actions: respond },
    ],
    Poll: { actions: sendLoad },
    Copy: [{ guard: "already done" }, { actions: keepCopy }],
    Handover: [
      { guard: "already done", actions: accept },
      { guard: "has the copy", actions: [takeOver, accept] },
    ],
  },
  initial: "serving",
  // The phase is derived from durable fields, so a move continues after a restart.
  states: {
    serving: {
      always: { guard: "has a move", target: "copying" },
      on: {
        Move: [
          { guard: "already done", actions: report },
          { guard: "owns the range", actions: [beginMove, sendCopy] },
        ],
      },
    },
    copying: {
      always: { guard: "copy confirmed", target: "handover" },
      on: {
        Move: { guard: "is the current move", actions: sendCopy },
        Copied: { guard: "is the current move", actions: [fence, handOver] },
      },
    },
    handover: {
      on: {
        Move: { guard: "is the current move", actions: handOver },
        Accepted: { guard: "is the current move", target: "serving", actions: [release, report] },
      },
    },
  },
});
