/** Chooses the messages that the page draws when there are too many to send. */
import { mix } from "../sim/random.ts";
import { progressAt, type InFlightMessage, type World } from "../sim/world.ts";
import type { Landing } from "./messages/frame.ts";

/** The sample has about this many messages at most. */
const SAMPLE_SIZE = 48;

/**
 * Returns n such that one in n messages is drawn. It's a power of two, so a message that is drawn at one stride is
 * also drawn at every smaller one.
 */
export function samplingStride(inFlight: number): number {
  let stride = 1;
  while (inFlight > stride * SAMPLE_SIZE) stride *= 2;
  return stride;
}

/** The ID is hashed, because evenly spaced traffic would otherwise put every sampled message on the same link. */
export function isSampled(id: number, stride: number): boolean {
  return (mix(id) & (stride - 1)) === 0;
}

/** Works out how a message's trip ended from its fate and the present state of its link and its receiver. */
export function landingOf(packet: InFlightMessage, world: World): Landing {
  const { id, from, to, fate } = packet;
  const time = Math.min(packet.time, world.time);
  const lost = (reason: "lost" | "cut" | "crashed") => ({ reason, at: progressAt(packet, time) });
  if (fate !== "arrives") return { id, time, lost: lost(fate) };
  if (world.network.link(from, to)?.cut) return { id, time, lost: lost("cut") };
  return { id, time, lost: world.nodes[to]!.status === "crashed" ? lost("crashed") : null };
}
