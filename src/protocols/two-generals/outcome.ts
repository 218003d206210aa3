/** Determines a night's outcome once both generals have decided. */
import {
  nodeFault,
  TRUE_RATE,
  type EventId,
  type ObservedEvent,
  type NodeId,
  type World,
} from "#sdk";
import type { Known } from "./text.ts";

interface Decision extends Known {
  readonly node: NodeId;
  readonly attacks: boolean;
  readonly event: EventId;
}

export interface Outcome {
  readonly night: number;
  readonly attackers: readonly NodeId[];
  readonly nodes: readonly NodeId[];
  /** The number of acknowledgments that the plan asked for, or -1 if there was no plan. */
  readonly last: number;
  /** The number of the last message that arrived in time, or -1 if none did. */
  readonly received: number;
  readonly events: readonly EventId[];
  /** Whether both generals were running at dawn. One that is down doesn't attack. */
  readonly bothDecided: boolean;
}

/** Holds the earlier of the two decisions until the other one is made. */
export interface Dawn {
  readonly first: Decision | null;
}

export const BEFORE_DAWN: Dawn = { first: null };

/**
 * Returns handlers for the generals' decisions. They call `done` when both have decided, or when one has and the
 * other is down.
 */
export function atDawn<M extends Dawn, R>(
  done: (state: M, outcome: Outcome, world: World) => M | R,
) {
  const decides =
    (attacks: boolean) =>
    (state: M, known: Known, { node, id }: ObservedEvent<"log">, world: World): M | R => {
      const decision: Decision = { ...known, node, attacks, event: id };
      const { first } = state;
      const bothDecided = first?.night === known.night && first.node !== node;
      const isOtherDown = world.nodes.some(({ status }) => status === "crashed");
      if (!bothDecided && !isOtherDown) return { ...state, first: decision };
      const both = bothDecided ? [first, decision] : [decision];
      const outcome: Outcome = {
        night: known.night,
        attackers: both.filter((decision) => decision.attacks).map((decision) => decision.node),
        nodes: bothDecided ? [first.node, node] : world.nodes.map(({ spec }) => spec.id),
        bothDecided,
        last: Math.max(...both.map(({ last }) => last ?? -1)),
        received: Math.max(...both.map(({ received }) => received)),
        events: both.map(({ event }) => event),
      };
      return done({ ...state, first: null }, outcome, world);
    };
  return { attacked: decides(true), stayed: decides(false) };
}

/** Describes why the generals might not decide at the same dawn. Even a slight drift adds up to a whole night. */
export function dawnFault(world: World): string | null {
  for (const { spec, clock } of world.nodes) {
    const fault =
      nodeFault(world, spec.id) ?? (clock.rate === TRUE_RATE ? null : `${spec.id}’s clock drifts`);
    if (fault !== null) return fault;
  }
  return null;
}
