/**
 * The ways in which a general may betray. A traitor runs its program like everybody else, and what it wanted to say is replaced on the
 * way out: it may say anything, but not in another’s name, and nobody can keep a message from its receiver (A1, A2).
 */
import type { ByzantineBehavior, NodeId } from "#sdk";
import { opposite, type GeneralsMessage, type Plan } from "./messages.ts";
import { COMMANDER, LIEUTENANT } from "./selectors.ts";

const GENERALS = [COMMANDER, LIEUTENANT] as const;

/** Whether a lieutenant’s number is odd: g1, g3, g5. */
function isOdd(id: NodeId): boolean {
  return Number(id.slice(1)) % 2 === 1;
}

/** The message with the plan that a traitor makes of it for this receiver. */
export function rewritePlan(plan: (wanted: Plan, to: NodeId) => Plan): ByzantineBehavior["says"] {
  return (message, { to }) => {
    const wanted = message as GeneralsMessage;
    return { ...wanted, plan: plan(wanted.plan, to) } satisfies GeneralsMessage;
  };
}

export const byzantineBehaviors: readonly ByzantineBehavior[] = [
  {
    id: "inverts",
    label: "says the opposite",
    help: "To everybody, whatever it should say.",
    kinds: GENERALS,
    says: rewritePlan(opposite),
  },
  {
    id: "lies-to-odd",
    label: "lies to the odd",
    help: "The odd-numbered generals hear the opposite, and everybody else hears the truth.",
    kinds: GENERALS,
    says: rewritePlan((wanted, to) => (isOdd(to) ? opposite(wanted) : wanted)),
  },
  {
    id: "splits",
    label: "says what splits",
    help: "Attack to the odd-numbered generals, and retreat to everybody else.",
    kinds: GENERALS,
    says: rewritePlan((_, to) => (isOdd(to) ? "attack" : "retreat")),
  },
  {
    id: "silent",
    label: "says nothing",
    help: "Others wait for it until the round is over, and take that for retreat.",
    kinds: GENERALS,
    says: () => null,
  },
];
