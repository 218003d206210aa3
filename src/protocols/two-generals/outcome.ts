/** What becomes of a night: known at dawn, when both generals have decided. */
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
  /** How many confirmations the plan asked for; -1: there was no plan. */
  readonly last: number;
  /** The number of the latest message that has arrived in time; -1: not even the plan. */
  readonly received: number;
  readonly events: readonly EventId[];
  /** Whether both generals were running at dawn. One that is down doesn't attack. */
  readonly bothDecided: boolean;
}

/** The first general's decision, until the second one's is there. */
export interface Dawn {
  readonly first: Decision | null;
}

export const BEFORE_DAWN: Dawn = { first: null };

/**
 * The notes by which generals tell what they do. A night counts when both have decided, or when one has and the other is down.
 * `done`: what becomes of a memory once they have.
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

/** Describes why the generals may not decide at the same dawn. Even a slight drift adds up to a whole night. */
export function dawnFault(world: World): string | null {
  for (const { spec, clock } of world.nodes) {
    const fault =
      nodeFault(world, spec.id) ?? (clock.rate === TRUE_RATE ? null : `${spec.id}’s clock drifts`);
    if (fault !== null) return fault;
  }
  return null;
}
