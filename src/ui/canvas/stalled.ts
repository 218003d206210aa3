/** Positions and labels the messages that are waiting at their sender on a stalled link. */
import type { PacketFrame, NetworkFrame } from "../../worker/messages/frame.ts";
import type { Mark, Tag } from "./messages.ts";

/**
 * The position of the first message in a stalled link's queue, from 0 to 1 along the link. It's just before the link's
 * hourglass icon.
 */
const FRONT = 0.36;
/** The space that each waiting message takes on the link, as a multiple of the message's size. */
const ROOM = 2.3;

/**
 * Returns how far along its link each stalled message is drawn, from 0 to 1. The oldest is in front, and messages
 * that don't fit behind it are omitted.
 * @param lengthOf Returns the length of a message's link, in pixels.
 */
export function positionsAtSenders(
  packets: readonly PacketFrame[],
  lengthOf: (packet: PacketFrame) => number,
  size: number,
): Map<PacketFrame, number> {
  const points = new Map<PacketFrame, number>();
  const ahead = new Map<string, number>();
  for (const packet of packets.filter(isStalled).sort((a, b) => a.id - b.id)) {
    const direction = `${packet.from}>${packet.to}`;
    const count = ahead.get(direction) ?? 0;
    ahead.set(direction, count + 1);
    const length = lengthOf(packet);
    const along = FRONT * length - count * size * ROOM;
    if (count === 0 || along >= size) points.set(packet, count === 0 ? FRONT : along / length);
  }
  return points;
}

export function isStalled({ waits }: Pick<PacketFrame, "waits">): boolean {
  return waits === "retransmission";
}

/** Returns a label for the middle of each queue, such as `n1: 3 waiting, TCP resends in 0.8 s`. `time` is in simulated µs. */
export function queueTags(
  marks: readonly Mark[],
  packets: Iterable<PacketFrame>,
  { stalls }: NetworkFrame,
  time: number,
  nameOf: (id: string) => string = (id) => id,
): Tag[] {
  const stalled = marks.filter(isStalled);
  if (stalled.length === 0) return [];
  const waiting = [...packets].filter(isStalled);
  return stalled.flatMap((front) => {
    const here = ({ from, to }: Pick<Mark, "from" | "to">) =>
      from === front.from && to === front.to;
    const queue = stalled.filter(here);
    if (queue[0] !== front) return [];
    const { x, y } = queue[Math.floor(queue.length / 2)]!;
    const countText = `${waiting.filter(here).length} waiting`;
    // The time of the next retry may be missing, because an imported recording doesn't say when its connections retry.
    const next = stalls?.stuck.find(here);
    const left = (Math.max(0, (next?.due ?? 0) - time) / 1_000_000).toFixed(1);
    const text = next
      ? `${nameOf(front.from)}: ${countText}, ${next.givesUp ? "timeout" : "TCP resends"} in ${left} s`
      : countText;
    return [{ x, y, text, shorter: countText, centered: true, required: false }];
  });
}
