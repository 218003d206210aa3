import type { Intervention, TimedIntervention } from "./intervention.ts";
import type { World } from "./world.ts";

/**
 * Identifies a message by its sender, receiver, and type. A message ID alone isn't reliable, because IDs are sequential
 * and shift when a run is replayed with an intervention removed.
 */
export interface MessageRef {
  readonly from: number;
  readonly to: number;
  readonly type: string;
}

/**
 * An intervention plus a description of the message that it targets, if any. A replay uses the description to find the
 * message even if its ID has changed.
 */
export interface Step extends TimedIntervention {
  readonly messageRef?: MessageRef;
}

/** Adds a {@link MessageRef} to an intervention that targets a message. Call it before applying the intervention. */
export function withMessageRef(world: World, { at, what }: TimedIntervention): Step {
  const packet = "message" in what ? world.packets.get(what.message) : undefined;
  if (!packet) return { at, what };
  return { at, what, messageRef: { from: packet.from, to: packet.to, type: packet.message.type } };
}

/**
 * Finds the message that an intervention targets in a replay, where its ID may be different. Returns the intervention
 * with the updated ID, or null if no matching message is in flight.
 */
export function resolveMessageRef(world: World, { what, messageRef }: Step): Intervention | null {
  if (!("message" in what) || !messageRef) return what;
  const meant = world.packets.get(what.message);
  const alike = [meant, ...world.packets.values()].find(
    (packet) =>
      packet?.from === messageRef.from &&
      packet.to === messageRef.to &&
      packet.message.type === messageRef.type,
  );
  return alike ? { ...what, message: alike.id } : null;
}
