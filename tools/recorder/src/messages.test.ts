/** Tests when a message counts as sent and as delivered if a cut drops some of its packets. */
import { expect, test } from "vitest";
import type { Packet } from "./capture.ts";
import { messagesIn } from "./messages.ts";
import { routes } from "./protocols/nats.ts";

const [N1, N2] = ["10.77.0.1:40000", "10.77.0.2:6222"];
const HOSTS = [
  { name: "n1", address: "10.77.0.1" },
  { name: "n2", address: "10.77.0.2" },
];
/** n1's initial sequence number, chosen so that its stream wraps around. */
const FIRST = 2 ** 32 - 3;

/** Returns the two captures of a segment that enters the switch and leaves it 10 µs later. */
function through(time: number, from: string, tcp: Packet["tcp"], text = ""): Packet[] {
  const packet = { from, to: from === N1 ? N2 : N1, tcp, payload: Buffer.from(text) };
  return [
    { ...packet, time, arriving: false },
    { ...packet, time: time + 10, arriving: true },
  ];
}
const seq = (offset: number) => (FIRST + 1 + offset) >>> 0;
const data = (time: number, offset: number, text: string) =>
  through(time, N1, { seq: seq(offset), ack: 1, syn: false }, text);
const ack = (time: number, offset: number) =>
  through(time, N2, { seq: 1, ack: seq(offset), syn: false });
const dropped = (packets: Packet[]) => packets.filter(({ arriving }) => !arriving);

function deliveries(...packets: Packet[][]) {
  const handshake = [
    ...through(0, N1, { seq: FIRST, ack: null, syn: true }),
    ...through(20, N2, { seq: 0, ack: seq(0), syn: true }),
  ];
  const messages = messagesIn([...handshake, ...packets.flat()], [], routes, HOSTS);
  return messages.map(({ time, type, took }) => [time, type, took]);
}

test("a retransmitted message counts once, and a later message waits for it", () => {
  expect(
    deliveries(
      dropped(data(100, 0, "PING\r\n")),
      data(200, 6, "PONG\r\n"),
      data(5_000, 0, "PING\r\n"),
      ack(5_020, 12),
    ),
  ).toEqual([
    [100, "PING", 4_910],
    [200, "PONG", 4_810],
  ]);
});

test("a retransmission that reaches a closed socket doesn't count as delivered", () => {
  const reset = through(5_020, N2, { seq: 1, ack: null, syn: false });
  expect(deliveries(dropped(data(100, 0, "PING\r\n")), data(5_000, 0, "PING\r\n"), reset)).toEqual([
    [100, "PING", null],
  ]);
});
