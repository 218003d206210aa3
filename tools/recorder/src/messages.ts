/** From packets to messages: who sent what to whom, when, and how long it took. */
import type { Packet } from "./capture.ts";
import { SECOND } from "./clock.ts";
import type { Message } from "./events.ts";
import type { Host } from "./host.ts";
import type { SendQueue } from "./send-queues.ts";
import { connectionsIn, type Stream } from "./tcp.ts";

export interface Label {
  readonly type: string;
  readonly term?: number;
}

/** A message in a stream. `end` is the offset behind its last byte. */
export interface Frame extends Label {
  readonly end: number;
}

/** How to read a system's traffic. Where a reader is missing, messages are told as “N bytes”. */
export interface Protocol {
  /** The ports on which its hosts listen to each other. */
  readonly ports: readonly number[];
  /** The messages of both directions of a connection to `port`. A stream may end within a message. */
  readonly connection?: (
    out: Buffer,
    back: Buffer,
    port: number,
  ) => { out: Iterable<Frame>; back: Iterable<Frame> };
  readonly datagram?: (payload: Buffer) => Label;
}

const sized = (length: number): Label => ({ type: `${length} bytes` });

/** All messages between hosts, in the order of sending. Times are wall µs. */
export function messagesIn(
  packets: readonly Packet[],
  queues: readonly SendQueue[],
  protocol: Protocol,
  hosts: readonly Pick<Host, "name" | "address">[],
): Message[] {
  const nameOf = (endpoint: string) =>
    hosts.find(({ address }) => endpoint.startsWith(`${address}:`))!.name;
  const message = (
    way: { from: string; to: string },
    { type, term }: Label,
    time: number,
    arrived: number | null,
  ): Message => ({
    time,
    from: nameOf(way.from),
    to: nameOf(way.to),
    took: arrived === null ? null : arrived - time,
    type,
    term: term ?? null,
  });

  const streamed = connectionsIn(packets, queues).flatMap((connection) => {
    const { out, back } = connection;
    const read = protocol.connection?.(out.bytes(), back.bytes(), Number(out.to.split(":")[1]));
    return (["out", "back"] as const).flatMap((direction) => {
      const stream = connection[direction];
      // What never reached the wire cannot be read.
      const unread = piecesOf(stream, read ? stream.bytes().length : 0);
      return [...(read?.[direction] ?? []), ...unread].map((frame) =>
        message(stream, frame, stream.sentAt(frame.end), stream.arrivedAt(frame.end)),
      );
    });
  });

  const datagrams = packets.filter(({ tcp }) => !tcp);
  const single = datagrams.flatMap((sent, i) => {
    if (sent.arriving) return [];
    const arrived = datagrams
      .slice(i + 1, i + 50)
      .find(
        ({ arriving, from, to, payload, time }) =>
          arriving &&
          from === sent.from &&
          to === sent.to &&
          time - sent.time < SECOND / 20 &&
          payload.equals(sent.payload),
      );
    const label = protocol.datagram?.(sent.payload) ?? sized(sent.payload.length);
    return [message(sent, label, sent.time, arrived?.time ?? null)];
  });
  return [...streamed, ...single].sort((a, b) => a.time - b.time);
}

/** The stream from the offset `start` on, as pieces of so many bytes. */
function piecesOf(stream: Stream, start: number): Frame[] {
  const ends = stream.pieces().filter((end) => end > start);
  return ends.map((end, i) => ({ ...sized(end - (ends[i - 1] ?? start)), end }));
}

/** Which messages are routine, and how few of them are kept so that a file stays small. */
export interface Thinning {
  readonly types: RegExp;
  /** What they are, for the header: “heartbeats and their answers”. */
  readonly called: string;
  /** One of each type is kept for each direction of a link in each period of so many µs. */
  readonly period: number;
}

/** Leaves routine messages out. One that fared otherwise than the one kept before it stays. */
export function thin(messages: readonly Message[], { types, period }: Thinning): Message[] {
  const kept = new Set<string>();
  return messages.filter(({ time, from, to, took, type, term }) => {
    if (!types.test(type)) return true;
    const fate = took === null ? "lost" : took > SECOND / 5 ? "late" : "prompt";
    const key = [Math.floor(time / period), from, to, type.replace(/\d+/g, ""), term, fate].join();
    return !kept.has(key) && kept.add(key);
  });
}
