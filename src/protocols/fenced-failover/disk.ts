/**
 * A disk that several servers are wired to. It serves one request after another, and keeps the highest epoch that has claimed it. A
 * request of a lower epoch is refused: the primary of that epoch is shut out, whatever it believes. That is fencing at the resource, as
 * Chubby's sequencers (Burrows 2006) and SCSI-3 persistent reservations have it. It compares numbers and nothing else: of two
 * servers with the same epoch it takes both for the primary.
 */
import { listProtocol, type Disk, type Micros, type NodeId, type Received } from "#sdk";
import type {
  Blocks,
  DiskAnswer,
  DiskRequest,
  Entry,
  Epoch,
  Fenced,
  FailoverMessage,
} from "./messages.ts";
import type { logEvents } from "./text.ts";

/** Off: requests of any epoch are served. */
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
  /** The highest epoch that has claimed it. Survives, as the blocks do. */
  readonly highest: Epoch;
  readonly blocks: Blocks;
  /** Blocks in which something else had stood. For onlookers; survives, too. */
  readonly overwritten: readonly number[];
  /** Requests that wait their turn; gone after a crash. */
  readonly queue: readonly Queued[];
}

/** More than these do not wait; a node that asks again will be heard later. */
const QUEUE = 32;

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

/** What stands in the block of a write and is something else; null when nothing does. */
export function conflictingEntry({ blocks }: DiskContext, queued: Queued): Entry | null {
  const entry = entryOf(queued);
  const { request } = queued;
  if (entry === null || request.type !== "Write") return null;
  const there = blocks[request.block] ?? null;
  return there === null || isSame(there, entry) ? null : there;
}

/** The disk after a request that it serves. */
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

/** What a key holds by these blocks; null when none is of it. */
export function valueOf(blocks: Blocks, key: string): unknown {
  return blocks.findLast((entry) => entry?.key === key)?.value ?? null;
}

/** What the asker is told, once it has been served. */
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

const first = ({ queue }: DiskContext): Queued => queue[0]!;

const { machine, assign, log, send, persist } = listProtocol<
  DiskContext,
  typeof logEvents,
  FailoverMessage
>()({
  guards: {
    "something to do": ({ queue }) => queue.length > 0,
    "fencing: of an older epoch": (disk) => isFenced(disk, first(disk).request),
  },
  delays: { access: ({ config }) => config.access },
});

const enqueue = {
  actions: assign((disk, received: Received<DiskRequest>) => {
    const { from, now: _now, monotonic: _monotonic, random: _random, ...request } = received;
    return disk.queue.length < QUEUE
      ? { queue: [...disk.queue, { from, request: request as DiskRequest }] }
      : {};
  }),
};
const dequeue = assign(({ queue }) => ({ queue: queue.slice(1) }));

/** What is noted of a write that is about to be served, and what it writes over. */
function writing(disk: DiskContext) {
  const queued = first(disk);
  const { from, request } = queued;
  if (request.type !== "Write") return null;
  const { epoch, block, client, op } = request;
  return {
    about: { by: from, epoch, block: block + 1, client, op },
    lost: conflictingEntry(disk, queued),
  };
}

/** The disk. `config` of its node is {@link DiskConfig}. */
export const disk = machine({
  id: "disk",
  context: ({ input }) => {
    const { highest = 0, blocks = [], overwritten = [] } = input.disk as Partial<DiskContext>;
    return {
      config: input.config as DiskConfig,
      rules: input.settings.rules,
      highest,
      blocks,
      overwritten,
      queue: [],
    };
  },
  initial: "idle",
  on: { Claim: enqueue, Write: enqueue, Read: enqueue },
  states: {
    idle: { always: { guard: "something to do", target: "busy" } },
    busy: {
      after: {
        access: [
          {
            guard: "fencing: of an older epoch",
            target: "idle",
            actions: [
              send((disk) => {
                const { from, request } = first(disk);
                const { highest } = disk;
                const message: Fenced = { type: "Fenced", epoch: request.epoch, highest };
                return { to: from, message };
              }),
              log("refused", (disk) => {
                const { from, request } = first(disk);
                const { highest } = disk;
                return { by: from, epoch: request.epoch, highest, what: request.type };
              }),
              dequeue,
            ],
          },
          {
            target: "idle",
            actions: [
              log("claimed", (disk) => {
                const { from, request } = first(disk);
                const fencing = disk.rules[FENCING] !== false;
                return request.type === "Claim"
                  ? { by: from, epoch: request.epoch, fencing }
                  : null;
              }),
              log("stored", (disk) => {
                const write = writing(disk);
                return write?.lost === null ? write.about : null;
              }),
              log("overwrote", (disk) => {
                const write = writing(disk);
                if (!write?.lost) return null;
                const { client, op, writer } = write.lost;
                return { ...write.about, whose: client, lost: op, of: writer };
              }),
              assign((disk) => served(disk, first(disk))),
              persist(({ highest, blocks, overwritten }): Disk => ({
                highest,
                blocks,
                overwritten,
              })),
              send((disk) => ({ to: first(disk).from, message: answerTo(disk, first(disk)) })),
              dequeue,
            ],
          },
        ],
      },
    },
  },
});
