/** Turns captured packets into messages: who sent what to whom, when, and how long it took. */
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

/** A message in a stream. `end` is the offset just past its last byte. */
export interface Frame extends Label {
  readonly end: number;
}

/** Describes how to parse a system's traffic. Without a parser, messages are labeled “N bytes”. */
export interface Protocol {
  /** The ports that the servers use to talk to each other. */
  readonly ports: readonly number[];
  /** Parses the messages in both directions of a connection to `port`. A stream can end in the middle of a message. */
  readonly connection?: (
    out: Buffer,
    back: Buffer,
    port: number,
  ) => { out: Iterable<Frame>; back: Iterable<Frame> };
  readonly datagram?: (payload: Buffer) => Label;
}

const sized = (length: number): Label => ({ type: `${length} bytes` });

/** Returns all messages between hosts, sorted by send time. Times are in wall µs. */
export function messagesIn(
  packets: readonly Packet[],
  queues: readonly SendQueue[],
  protocol: Protocol,
  hosts: readonly Pick<Host, "name" | "address">[],
): Message[] {
  const nameOf = (endpoint: string) =>
    hosts.find(({ address }) => endpoint.startsWith(`${address}:`))!.name;
  const message = (
    link: { from: string; to: string },
    { type, term }: Label,
    time: number,
    arrived: number | null,
  ): Message => ({
    time,
    from: nameOf(link.from),
    to: nameOf(link.to),
    took: arrived === null ? null : arrived - time,
    type,
    term: term ?? null,
  });

  const streamed = connectionsIn(packets, queues).flatMap((connection) => {
    const { out, back } = connection;
    const read = protocol.connection?.(out.bytes(), back.bytes(), Number(out.to.split(":")[1]));
    return (["out", "back"] as const).flatMap((direction) => {
      const stream = connection[direction];
      // Bytes that never reached the wire can't be parsed, so they're labeled by size.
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

/** Splits the stream from offset `start` into the sender's writes, each labeled “N bytes”. */
function piecesOf(stream: Stream, start: number): Frame[] {
  const ends = stream.pieces().filter((end) => end > start);
  return ends.map((end, i) => ({ ...sized(end - (ends[i - 1] ?? start)), end }));
}

/** Says which messages are routine and how many of them to keep, so that the file stays small. */
export interface Thinning {
  readonly types: RegExp;
  /** A description of those messages for the header, such as “heartbeats and their replies”. */
  readonly called: string;
  /** One message of each type is kept per link direction in each period of this many µs. */
  readonly period: number;
}

/** Drops most routine messages. A message is kept if its term or outcome (lost, late, or on time) is new in its period. */
export function thin(messages: readonly Message[], { types, period }: Thinning): Message[] {
  const kept = new Set<string>();
  return messages.filter(({ time, from, to, took, type, term }) => {
    if (!types.test(type)) return true;
    const outcome = took === null ? "lost" : took > SECOND / 5 ? "late" : "prompt";
    const key = [
      Math.floor(time / period),
      from,
      to,
      type.replace(/\d+/g, ""),
      term,
      outcome,
    ].join();
    return !kept.has(key) && kept.add(key);
  });
}
