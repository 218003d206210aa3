import type { Intervention, TimedIntervention } from "./intervention.ts";
import type { World } from "./world.ts";

/** What a message was that a hand acted on: in a run that differs by a step, its number may be another's. */
export interface MessageRef {
  readonly from: number;
  readonly to: number;
  readonly type: string;
}

/** An intervention that finds its message again in a slightly different run. */
export interface Step extends TimedIntervention {
  readonly aim?: MessageRef;
}

/** The step, with what it is aimed at in this world. Call it before it is carried out. */
export function aimedStep(world: World, { at, what }: TimedIntervention): Step {
  const packet = "message" in what ? world.packets.get(what.message) : undefined;
  if (!packet) return { at, what };
  return { at, what, aim: { from: packet.from, to: packet.to, type: packet.message.type } };
}

/** The intervention about the message that is meant, by the number that it has in this world; null when it is not there. */
export function aimed(world: World, { what, aim }: Step): Intervention | null {
  if (!("message" in what) || !aim) return what;
  const meant = world.packets.get(what.message);
  const alike = [meant, ...world.packets.values()].find(
    (packet) =>
      packet?.from === aim.from && packet.to === aim.to && packet.message.type === aim.type,
  );
  return alike ? { ...what, message: alike.id } : null;
}
