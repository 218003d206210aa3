/**
 * A disk that several servers share. It serves one request at a time, remembers the highest epoch that it has seen,
 * and rejects requests from lower ones. This is fencing at the resource, as with Chubby's sequencers (Burrows 2006)
 * and SCSI-3 persistent reservations. The disk compares only epochs, so it accepts two servers that have the same
 * one.
 */
import { protocol, type Micros, type NodeId, type Received } from "#sdk";
import type { Blocks, DiskAnswer, DiskRequest, Entry, Epoch, FailoverMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** With this rule off, the disk serves requests from any epoch. */
export const FENCING = "fencing";

export interface DiskConfig {
  /** How long one request takes, in local µs. */
  readonly access: Micros;
}

export interface Queued {
  readonly from: NodeId;
  readonly request: DiskRequest;
}

export interface DiskContext {
  readonly config: DiskConfig;
  readonly rules: Readonly<Record<string, boolean>>;
  /** The highest epoch that has claimed the disk. */
  readonly highest: Epoch;
  readonly blocks: Blocks;
  /** The blocks that were overwritten. Only the view uses this. */
  readonly overwritten: readonly number[];
  /** The requests that are waiting. A crash loses them. */
  readonly queue: readonly Queued[];
}

/** The disk drops requests beyond this many, and their senders retry. */
const MAX_QUEUE_LENGTH = 32;

export function isFenced({ rules, highest }: DiskContext, { epoch }: DiskRequest): boolean {
  return rules[FENCING] !== false && epoch < highest;
}

function entryOf({ from, request }: Queued): Entry | null {
  if (request.type !== "Write") return null;
  const { epoch, client, op, key, value } = request;
  return { epoch, writer: from, client, op, key, value };
}

function isSame(a: Entry, b: Entry): boolean {
  return a.client === b.client && a.op === b.op && a.writer === b.writer && a.epoch === b.epoch;
}

/** Returns the entry that a write would overwrite, or null if there is none. */
export function conflictingEntry({ blocks }: DiskContext, queued: Queued): Entry | null {
  const entry = entryOf(queued);
  const { request } = queued;
  if (entry === null || request.type !== "Write") return null;
  const there = blocks[request.block] ?? null;
  return there === null || isSame(there, entry) ? null : there;
}

/** Returns the disk's state after it serves a request. */
export function served(context: DiskContext, queued: Queued): Partial<DiskContext> {
  const { request } = queued;
  const highest = Math.max(context.highest, request.epoch);
  const entry = entryOf(queued);
  if (entry === null || request.type !== "Write") return { highest };
  const blocks = Array.from(
    { length: Math.max(context.blocks.length, request.block + 1) },
    (_, i) => (i === request.block ? entry : (context.blocks[i] ?? null)),
  );
  return conflictingEntry(context, queued) === null
    ? { highest, blocks }
    : { highest, blocks, overwritten: [...context.overwritten, request.block] };
}

/** Returns a key's latest value, or null if it was never written. */
export function valueOf(blocks: Blocks, key: string): unknown {
  return blocks.findLast((entry) => entry?.key === key)?.value ?? null;
}

/** Returns the reply to a request that the disk has served. */
export function answerTo(context: DiskContext, { request }: Queued): DiskAnswer {
  const { epoch } = request;
  switch (request.type) {
    case "Claim":
      return { type: "Claimed", epoch, blocks: context.blocks };
    case "Write":
      return { type: "Written", epoch, client: request.client, op: request.op };
    case "Read": {
      const value = valueOf(context.blocks, request.key);
      return { type: "Value", epoch, client: request.client, op: request.op, value };
    }
  }
}

const { machine, action } = protocol<FailoverMessage, typeof logEvents, DiskContext>()({
  initialContext: ({ config, settings }) => ({
    config: config as DiskConfig,
    rules: settings.rules,
    highest: 0,
    blocks: [],
    overwritten: [],
    queue: [],
  }),
  durable: ["highest", "blocks", "overwritten"],
  guards: {
    "has requests": ({ queue }) => queue.length > 0,
    "is from an older epoch": (disk) => isFenced(disk, disk.queue[0]!.request),
  },
  delays: { access: ({ config }) => config.access },
});

const enqueue = action((node, received: Received<DiskRequest>) => {
  const { from, now: _now, monotonic: _monotonic, random: _random, ...request } = received;
  const { queue } = node.context;
  if (queue.length < MAX_QUEUE_LENGTH)
    node.assign({ queue: [...queue, { from, request: request as DiskRequest }] });
});

const reject = action((node) => {
  const { highest, queue } = node.context;
  const { from, request } = queue[0]!;
  node.send(from, { type: "Fenced", epoch: request.epoch, highest });
  node.log("refused", { by: from, epoch: request.epoch, highest, what: request.type });
  node.assign({ queue: queue.slice(1) });
});

const serve = action((node) => {
  const { queue, rules } = node.context;
  const queued = queue[0]!;
  const { from, request } = queued;
  if (request.type === "Claim")
    node.log("claimed", { by: from, epoch: request.epoch, fencing: rules[FENCING] !== false });
  if (request.type === "Write") {
    const { epoch, block, client, op } = request;
    const write = { by: from, epoch, block: block + 1, client, op };
    const lost = conflictingEntry(node.context, queued);
    if (lost)
      node.log("overwrote", { ...write, whose: lost.client, lost: lost.op, of: lost.writer });
    else node.log("stored", write);
  }
  node.assign({ ...served(node.context, queued), queue: queue.slice(1) });
  node.send(from, answerTo(node.context, queued));
});

/** The disk. Its node's `config` is a {@link DiskConfig}. */
export const disk = machine({
  id: "disk",
  initial: "idle",
  on: { Claim: { actions: enqueue }, Write: { actions: enqueue }, Read: { actions: enqueue } },
  states: {
    idle: { always: { guard: "has requests", target: "busy" } },
    busy: {
      after: {
        access: [
          { guard: "is from an older epoch", target: "idle", actions: reject },
          { target: "idle", actions: serve },
        ],
      },
    },
  },
});
