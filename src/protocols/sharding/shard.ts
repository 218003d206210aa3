/**
 * A shard answers for its ranges and refuses all other keys. It gives a range away in the manner of Spanner's Movedir (Corbett et al.
 * 2012, §2.2): it sends a copy and keeps serving; then it stops serving and hands over what has changed since.
 * The directory repeats its order until the move is done. Reads and writes wait in a queue, which polls and moves bypass.
 */
import { listProtocol, ruleOn, type Settings, type StepInput } from "#sdk";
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
  /** The last move in which it has done its part. */
  readonly version: number;
  readonly outgoing: Move | null;
  /** Whether the new owner has confirmed the copy of the outgoing range. */
  readonly copied: boolean;
  /** Rows written since the outgoing move began. */
  readonly changes: Rows;
  /** A copy that it does not serve yet. */
  readonly incoming: { readonly move: Move; readonly rows: Rows } | null;
}

export interface Shard extends Stored, Settings {
  readonly hits: Hits;
  /** The waiting requests, oldest first. A crash loses them. */
  readonly queue: readonly Job[];
  readonly service: Service | null;
}

/** Bounds its memory while nobody polls. */
const BATCHES_KEPT = 8;
const NOT_MOVING = { outgoing: null, copied: false, changes: {} };
export const EMPTY: Stored = { ranges: [], rows: {}, version: 0, incoming: null, ...NOT_MOVING };

type Request = ReceivedMessage<"ClientRequest">;
type OfMove = Pick<ReceivedMessage<"Move">, "move">;

const rangeOf = (shard: Shard, key: number | string) => rangeAt(shard.ranges, slotOf(key, shard));
const requestOf = ({ service }: Shard) => service!.job as Request;
const ownKeys = (shard: Shard, keys: readonly number[]) =>
  keys.filter((key) => rangeOf(shard, key));
const leaves = (shard: Shard, key: string) => contains(shard.outgoing!.range, slotOf(key, shard));
const rowsWhere = (rows: Rows, wanted: (key: string) => boolean): Rows =>
  Object.fromEntries(Object.entries(rows).filter(([key]) => wanted(key)));

const {
  machine,
  assign: change,
  persist,
  reply,
  send,
  log,
  setTimer,
} = listProtocol<Shard, typeof logEvents, ShardingMessage>()({
  guards: {
    "not its key": (shard, { operation }: Request) => !rangeOf(shard, operation.key!),
    "work is waiting": ({ queue, service }) => service === null && queue.length > 0,
    "serves a batch": ({ service }) => service!.job.type === "Read",
    "key has left": (shard) => !rangeOf(shard, requestOf(shard).operation.key!),
    "new write"(shard) {
      const { from, op, operation } = requestOf(shard);
      return operation.f === "write" && op > (shard.rows[operation.key!]?.writers[from] ?? 0);
    },
    "done before": ({ version }, { move }: OfMove) => move.version <= version,
    "its range": ({ ranges }, { move }: OfMove) => rangeAt(ranges, move.range.low) !== undefined,
    "this move": ({ outgoing }, { move }: OfMove) => move.version === outgoing?.version,
    "has the copy": ({ incoming }, { move }: OfMove) => move.version === incoming?.move.version,
    "has a move": ({ outgoing }) => outgoing !== null,
    "copy confirmed": ({ copied }) => copied,
  },
  delays: {},
});

/** Changes disk and memory alike. */
const store = (next: (shard: Shard, message: never) => Partial<Stored>) => [
  persist(next),
  change(next),
];

const write = store((shard) => {
  const { rows, changes, outgoing } = shard;
  const { from, op, operation } = requestOf(shard);
  const key = operation.key!;
  const row = { value: operation.value, writers: { ...rows[key]?.writers, [from]: op } };
  return { rows: { ...rows, [key]: row }, changes: outgoing ? { ...changes, [key]: row } : {} };
});

const enqueue = change(({ queue }, job: Job) => ({ queue: [...queue, job] }));

/** The balancer needs the demand, so reads count when they arrive, even if they are shed later. */
const countHits = change((shard, { keys }: ReceivedMessage<"Read">) => {
  const slots = ownKeys(shard, keys).map((key) => slotOf(key, shard));
  return { hits: [...shard.hits, slots].slice(-BATCHES_KEPT) };
});

const startService = [
  change((shard, { monotonic }: StepInput) => {
    const [job, ...queue] = shard.queue as [Job, ...Job[]];
    const keys = job.type === "Read" ? ownKeys(shard, job.keys).length : 1;
    return { queue, service: planService(shard, job, keys, monotonic) };
  }),
  setTimer((shard) => ({
    id: "serviceTime",
    label: "serviceTime",
    delay: durationOf(shard, shard.service!),
    event: { type: "served" },
  })),
];

/** Returns the actions that answer the job in service and free the worker. */
const finish = (message: (shard: Shard) => ShardingMessage) => [
  send((shard) => ({ to: shard.service!.job.from, message: message(shard) })),
  change(() => ({ service: null })),
];

const refusal = ({ op }: Request) => answer(op, { ok: false, leader: DIRECTORY });

const respond = finish((shard) => {
  const { op, operation } = requestOf(shard);
  const key = operation.key!;
  const read = operation.f === "read" && { reads: key, value: shard.rows[key]?.value ?? null };
  return answer(op, { range: rangeOf(shard, key)!, ...read });
});

const respondToBatch = finish((shard) => {
  const { id, keys } = shard.service!.job as ReceivedMessage<"Read">;
  const served = ownKeys(shard, keys).slice(0, shard.service!.count);
  const refused = keys.filter((key) => !rangeOf(shard, key));
  const rows = rowsWhere(shard.rows, (key) => served.includes(+key));
  return { type: "Values", id, rows, served: served.length, refused };
});

const sendRows = (type: "Copy" | "Handover", of: (shard: Shard) => Rows) =>
  send((shard) => {
    const move = shard.outgoing!;
    const rows = rowsWhere(of(shard), (key) => leaves(shard, key));
    return { to: move.range.owner, message: { type, move, rows } };
  });
const sendCopy = sendRows("Copy", ({ rows }) => rows);
const handOver = sendRows("Handover", (shard) => (ruleOn(shard, CATCH_UP) ? shard.changes : {}));
const accept = reply((_, { move }: OfMove) => ({ type: "Accepted", move }));
const report = send((_, { move }: OfMove) => ({ to: DIRECTORY, message: { type: "Moved", move } }));

const begin = store((_, { move }: OfMove) => ({ outgoing: move }));

const keepCopy = [
  ...store((_, { move, rows }: ReceivedMessage<"Copy">) => ({ incoming: { move, rows } })),
  reply((_, { move }: OfMove) => ({ type: "Copied", move })),
];

const fence = [
  ...store((shard, { move }: OfMove) => ({
    copied: true,
    ranges: ruleOn(shard, FENCE) ? without(shard.ranges, move.range) : shard.ranges,
  })),
  log("fenced", (shard) => (ruleOn(shard, FENCE) ? shard.outgoing : null)),
];

const takeOver = [
  ...store((shard, { move, rows }: ReceivedMessage<"Handover">) => ({
    ranges: assign(shard.ranges, move.range),
    rows: { ...shard.rows, ...shard.incoming!.rows, ...rows },
    version: move.version,
    incoming: null,
  })),
  log("took-over", (_, { move }: OfMove) => move),
];

const release = [
  ...store((shard, { move }: OfMove) => ({
    ranges: without(shard.ranges, move.range),
    rows: rowsWhere(shard.rows, (key) => !leaves(shard, key)),
    version: move.version,
    ...NOT_MOVING,
  })),
  log("released", (_, { move }: OfMove) => move),
];

const logWrite = log("stored", (shard) => requestOf(shard).operation);
const refuse = reply((_, request: Request) => refusal(request));
const sendLoad = reply(({ hits }, { round }: ReceivedMessage<"Poll">) => ({
  type: "Load",
  round,
  hits,
}));

export const shardNode = machine({
  id: "shard",
  context: ({ input }) => ({
    ...EMPTY,
    ...input.disk,
    ...input.settings,
    hits: [],
    queue: [],
    service: null,
  }),
  always: { guard: "work is waiting", actions: startService },
  on: {
    ClientRequest: [{ guard: "not its key", actions: refuse }, { actions: enqueue }],
    Read: { actions: [countHits, enqueue] },
    // A range can leave while a request waits, so the shard checks again before it answers.
    served: [
      { guard: "serves a batch", actions: respondToBatch },
      { guard: "key has left", actions: finish((shard) => refusal(requestOf(shard))) },
      { guard: "new write", actions: [...write, logWrite, ...respond] },
      { actions: respond },
    ],
    Poll: { actions: [sendLoad, change(() => ({ hits: [] }))] },
    Copy: [{ guard: "done before" }, { actions: keepCopy }],
    Handover: [
      { guard: "done before", actions: accept },
      { guard: "has the copy", actions: [...takeOver, accept] },
    ],
  },
  initial: "serving",
  // The phase follows from the disk, so a restart continues the move.
  states: {
    serving: {
      always: { guard: "has a move", target: "copying" },
      on: {
        Move: [
          { guard: "done before", actions: report },
          { guard: "its range", actions: [...begin, sendCopy] },
        ],
      },
    },
    copying: {
      always: { guard: "copy confirmed", target: "handover" },
      on: {
        Move: { guard: "this move", actions: sendCopy },
        Copied: { guard: "this move", actions: [...fence, handOver] },
      },
    },
    handover: {
      on: {
        Move: { guard: "this move", actions: handOver },
        Accepted: { guard: "this move", target: "serving", actions: [...release, report] },
      },
    },
  },
});
