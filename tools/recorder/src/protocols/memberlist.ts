/** Parses HashiCorp's memberlist protocol without compression: a type byte followed by MessagePack. */
import { decodeMulti } from "@msgpack/msgpack";
import type { Label, Protocol } from "../messages.ts";

export const GOSSIP_PORT = 7946;

/** `messageType` of net.go. */
const TYPES =
  "ping ping-req ack suspect alive dead push-pull compound user compress encrypt nack crc".split(
    " ",
  );

export const memberlist: Protocol = {
  ports: [GOSSIP_PORT],
  datagram: labelOf,
  // Each connection carries one request and its response.
  connection: (out, back) => ({ out: whole(out), back: whole(back) }),
};

function whole(bytes: Buffer) {
  return bytes.length > 0 ? [{ type: `${TYPES[bytes[0]!]} (TCP)`, end: bytes.length }] : [];
}

/**
 * Labels a datagram with the messages that it contains, such as `ping + suspect n5`. If exactly one of them has an
 * incarnation number, that number becomes the label's `term`.
 */
function labelOf(datagram: Buffer): Label {
  const parts = partsOf(datagram);
  const names = [...new Set(parts.map(({ type }) => type))];
  const terms = parts.flatMap(({ term }) => term ?? []);
  return { type: names.join(" + "), ...(terms.length === 1 && { term: terms[0]! }) };
}

function partsOf(message: Buffer): Label[] {
  const type = TYPES[message[0]!]!;
  if (type === "crc") return partsOf(message.subarray(5));
  if (type === "compound") {
    const count = message[1]!;
    let at = 2 + 2 * count;
    return Array.from({ length: count }, (_, i) =>
      partsOf(message.subarray(at, (at += message.readUInt16BE(2 + 2 * i)))),
    ).flat();
  }
  if (!["ping-req", "suspect", "alive", "dead"].includes(type)) return [{ type }];
  const [body] = decodeMulti(message.subarray(1));
  const { Node, Incarnation } = body as { Node: string; Incarnation?: number };
  return [{ type: `${type} ${Node}`, ...(Incarnation !== undefined && { term: Incarnation }) }];
}
