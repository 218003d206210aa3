/**
 * The predefined ways to be a traitor. A traitor runs the normal code, and its outgoing messages are replaced. It
 * can't impersonate another general or block other generals' messages (A1, A2).
 */
import type { ByzantineBehavior, NodeId } from "#sdk";
import { opposite, type GeneralsMessage, type Plan } from "./messages.ts";
import { COMMANDER, LIEUTENANT } from "./selectors.ts";

const GENERALS = [COMMANDER, LIEUTENANT] as const;

/** Returns whether a lieutenant's number is odd, as in g1, g3, and g5. */
function isOdd(id: NodeId): boolean {
  return Number(id.slice(1)) % 2 === 1;
}

/** Returns a behavior that replaces each message's plan, depending on the receiver. Only the commander can sign it again. */
export function rewritePlan(plan: (wanted: Plan, to: NodeId) => Plan): ByzantineBehavior["says"] {
  return (message, { to }) => {
    const wanted = message as GeneralsMessage;
    const said = plan(wanted.plan, to);
    const signature = wanted.type === "Order" && wanted.signed && { signed: said };
    return { ...wanted, plan: said, ...signature } satisfies GeneralsMessage;
  };
}

export const byzantineBehaviors: readonly ByzantineBehavior[] = [
  {
    id: "inverts",
    label: "says the opposite",
    help: "Reverses every message that it sends.",
    kinds: GENERALS,
    says: rewritePlan(opposite),
  },
  {
    id: "lies-to-odd",
    label: "lies to half the lieutenants",
    help: "Lies to every other lieutenant, starting with the first, and tells the rest the truth.",
    kinds: GENERALS,
    says: rewritePlan((wanted, to) => (isOdd(to) ? opposite(wanted) : wanted)),
  },
  {
    id: "splits",
    label: "sends conflicting plans",
    help: "Says “attack” to every other lieutenant, starting with the first, and “retreat” to the rest.",
    kinds: GENERALS,
    says: rewritePlan((_, to) => (isOdd(to) ? "attack" : "retreat")),
  },
  {
    id: "silent",
    label: "says nothing",
    help: "The others wait until the round ends, and then count its message as “retreat.”",
    kinds: GENERALS,
    says: () => null,
  },
];
