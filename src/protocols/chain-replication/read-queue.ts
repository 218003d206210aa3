/**
 * A server's queue for the web server's reads. Reads travel in batches so that thousands per second can be simulated,
 * but each one waits its turn, takes the server's time, and is lost in a crash.
 */
import { MILLISECOND, type NodeId } from "#sdk";
import type { Read } from "./messages.ts";

/** How long a server takes for one read or one version query, in simulated µs. */
export const READ_TIME = MILLISECOND;
/** The most reads that can wait at a server. It drops the rest. */
const QUEUE_LIMIT = 1_000;
/** A server answers at most this many reads in one message. */
const BATCH_SIZE = 50;

/** Reads of one key that are answered together. */
export interface Batch {
  readonly read: Required<Read>;
  /** For version queries, the server that sent them and its epoch. */
  readonly query?: { readonly from: NodeId; readonly epoch: number };
}

/** Returns the queue with as many of these reads as fit, split into batches. The first batch is the one in service. */
export function enqueued(queue: readonly Batch[], arriving: Batch): readonly Batch[] {
  const room = queue.reduce((left, { read }) => left - read.count, QUEUE_LIMIT);
  const accepted = Math.min(room, arriving.read.count);
  const batches = Array.from({ length: Math.ceil(accepted / BATCH_SIZE) }, (_, i) => {
    const count = Math.min(BATCH_SIZE, accepted - i * BATCH_SIZE);
    return { ...arriving, read: { ...arriving.read, count } };
  });
  return [...queue, ...batches];
}
