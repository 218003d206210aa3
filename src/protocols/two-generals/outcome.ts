/** What becomes of a night: known at dawn, when both generals have decided. */
import type { EventId, ObservedEvent, NodeId, World } from "#sdk";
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
}

/** The first general's decision, until the second one's is there. */
export interface Dawn {
  readonly first: Decision | null;
}

export const BEFORE_DAWN: Dawn = { first: null };

/**
 * The notes by which generals tell what they do. A night counts when both have decided; a general that is down at dawn decides nothing.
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
      if (first?.night !== known.night || first.node === node) return { ...state, first: decision };
      const both = [first, decision];
      const outcome: Outcome = {
        night: known.night,
        attackers: both.filter((decision) => decision.attacks).map((decision) => decision.node),
        nodes: both.map((decision) => decision.node),
        last: Math.max(...both.map(({ last }) => last ?? -1)),
        received: Math.max(...both.map(({ received }) => received)),
        events: both.map(({ event }) => event),
      };
      return done({ ...state, first: null }, outcome, world);
    };
  return { attacked: decides(true), stayed: decides(false) };
}
