/** Reassembles TCP byte streams and tracks when each byte was sent and when it arrived. */
import type { Packet } from "./capture.ts";
import { MS } from "./clock.ts";
import type { SendQueue } from "./send-queues.ts";

/** The byte offset that a stream had reached at a given time, in wall µs. */
interface Mark {
  readonly time: number;
  readonly end: number;
}

/** Records that the stream reached byte offset `end` at `time`, unless it had already gotten that far. */
function advance(marks: Mark[], time: number, end: number): void {
  if (end > (marks.at(-1)?.end ?? 0)) marks.push({ time, end });
}

const reached = (marks: readonly Mark[], end: number) => marks.find((mark) => mark.end >= end);

/** One direction of a connection. */
export class Stream {
  private readonly segments: { start: number; payload: Buffer }[] = [];
  /** Segments that arrived out of order, as a map from start offset to end offset. */
  private readonly early = new Map<number, number>();
  private readonly queued: Mark[] = [];
  private readonly transmitted: Mark[] = [];
  private readonly arrived: Mark[] = [];
  /**
   * The number of acknowledged bytes over time. `accepted` records each ACK when the receiver sends it, and `confirmed`
   * records each ACK when it reaches the sender.
   */
  private readonly accepted: Mark[] = [];
  private readonly confirmed: Mark[] = [];

  constructor(
    readonly from: string,
    readonly to: string,
    /** The sequence number of the stream's SYN. */
    readonly initial: number,
    readonly opened: number,
  ) {}

  private offset(seq: number): number {
    return (seq - this.initial - 1) | 0;
  }

  carry({ time, arriving, payload }: Packet, seq: number): void {
    const start = this.offset(seq);
    if (payload.length === 0 || start < 0) return;
    if (!arriving) {
      this.segments.push({ start, payload });
      advance(this.transmitted, time, start + payload.length);
      return;
    }
    this.early.set(start, Math.max(this.early.get(start) ?? 0, start + payload.length));
    for (const [first, end] of [...this.early].sort(([a], [b]) => a - b)) {
      if (first > (this.arrived.at(-1)?.end ?? 0)) break;
      advance(this.arrived, time, end);
      this.early.delete(first);
    }
  }

  acknowledge({ time, arriving }: Packet, ack: number): void {
    advance(arriving ? this.confirmed : this.accepted, time, this.offset(ack));
  }

  queue({ time, bytes }: SendQueue): void {
    // Estimate how many bytes the sender has written: the acknowledged bytes plus the queued bytes. Ignore ACKs from
    // the last 50 ms, because the sender might not have processed them yet. As a result, a send time can be too late
    // but never too early.
    const confirmed = this.confirmed.findLast((mark) => mark.time < time - 50 * MS)?.end ?? 0;
    advance(this.queued, time, confirmed + bytes);
  }

  /** Returns all of the bytes that were transmitted, whether or not they arrived. */
  bytes(): Buffer {
    const all = Buffer.alloc(this.transmitted.at(-1)?.end ?? 0);
    for (const { start, payload } of this.segments) payload.copy(all, start);
    return all;
  }

  /**
   * Returns the byte offset at which each of the sender's socket writes ended. Writes that can't be told apart count as
   * one.
   */
  pieces(): number[] {
    const ends = [...this.transmitted, ...this.queued].sort((a, b) => a.time - b.time);
    const pieces: Mark[] = [];
    for (const { time, end } of ends) advance(pieces, time, end);
    return pieces.map(({ end }) => end);
  }

  /** Returns when the program finished writing the first `end` bytes to the socket. */
  sentAt(end: number): number {
    return Math.min(
      reached(this.transmitted, end)?.time ?? Infinity,
      reached(this.queued, end)?.time ?? Infinity,
    );
  }

  /**
   * Returns the time at which the first `end` bytes had all reached the receiver. Returns null if the receiver never
   * acknowledged them, for example because its socket was closed.
   */
  arrivedAt(end: number): number | null {
    return (reached(this.accepted, end) && reached(this.arrived, end)?.time) ?? null;
  }
}

/** Both directions of a TCP connection. `out` is sent by the side that opened it. */
export interface Connection {
  readonly out: Stream;
  readonly back: Stream;
}

/** Reassembles the connections whose handshake was captured. Both arguments must be sorted by time. */
export function connectionsIn(
  packets: readonly Packet[],
  queues: readonly SendQueue[],
): Connection[] {
  const streams = new Map<string, Stream[]>();
  const streamAt = (from: string, to: string, time: number) =>
    streams.get(from + to)?.findLast(({ opened }) => opened <= time);
  const connections: Connection[] = [];
  for (const packet of packets) {
    const { from, to, time, tcp } = packet;
    if (!tcp) continue;
    const reverse = streamAt(to, from, time);
    if (tcp.syn && streamAt(from, to, time)?.initial !== tcp.seq) {
      const stream = new Stream(from, to, tcp.seq, time);
      streams.set(from + to, [...(streams.get(from + to) ?? []), stream]);
      if (reverse && tcp.ack !== null) connections.push({ out: reverse, back: stream });
    }
    streamAt(from, to, time)?.carry(packet, tcp.seq);
    if (tcp.ack !== null) reverse?.acknowledge(packet, tcp.ack);
  }
  for (const queue of queues) streamAt(queue.from, queue.to, queue.time)?.queue(queue);
  return connections;
}
