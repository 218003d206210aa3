import type { Intervention, TimedIntervention } from "./intervention.ts";
import type { World } from "./world.ts";

/**
 * Identifies a message by sender, receiver, and type. Message IDs are sequential, so they shift when a run is replayed
 * with an intervention removed.
 */
export interface MessageRef {
  readonly from: number;
  readonly to: number;
  readonly type: string;
}

/** An intervention with enough information to find its target message in a slightly different run. */
export interface Step extends TimedIntervention {
  readonly aim?: MessageRef;
}

/** Adds a {@link MessageRef} to an intervention that targets a message. Call it before applying the intervention. */
export function aimedStep(world: World, { at, what }: TimedIntervention): Step {
  const packet = "message" in what ? world.packets.get(what.message) : undefined;
  if (!packet) return { at, what };
  return { at, what, aim: { from: packet.from, to: packet.to, type: packet.message.type } };
}

/**
 * Returns the step's intervention with its message ID updated for this world, or null if no matching message is in
 * flight.
 */
export function aimed(world: World, { what, aim }: Step): Intervention | null {
  if (!("message" in what) || !aim) return what;
  const meant = world.packets.get(what.message);
  const alike = [meant, ...world.packets.values()].find(
    (packet) =>
      packet?.from === aim.from && packet.to === aim.to && packet.message.type === aim.type,
  );
  return alike ? { ...what, message: alike.id } : null;
}
