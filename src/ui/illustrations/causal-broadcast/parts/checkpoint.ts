/** What each delivery rule says about a held message, and how far the message gets. */
import type { Check, Line } from "../../../../protocols/causal-broadcast/phones.ts";

/** Returns the members other than the sender whose messages a timestamp counts. */
export const othersIn = ({ sender, vector }: Line): string[] =>
  Object.keys(vector).filter((id) => id !== sender && vector[id]! > 0);

/** Returns the verdicts of rule 1 and rule 2, given the receiver's vector. */
export function verdictsOn(check: Check, own: Line["vector"]) {
  const { sender, vector, failing, state } = check;
  const isEarly = failing.includes(sender);
  const others = othersIn(check);
  const other = others.find((id) => failing.includes(id)) ?? others[0];
  const isBlocked = other !== undefined && failing.includes(other);
  const name = `${sender}’s #${vector[sender]}`;
  return [
    {
      isShut: isEarly,
      reason: isEarly
        ? `${name}, but #${(own[sender] ?? 0) + 1} is next`
        : `${name} ${state === "delivered" ? "was" : "is"} next`,
    },
    {
      isShut: isBlocked,
      reason:
        other === undefined
          ? "Needs nothing else"
          : `Needs ${vector[other]} from ${other}. Cat has ${own[other] ?? 0}.`,
    },
  ];
}

/** Returns how many gates a message has passed. A ready one is still at the last gate that could have stopped it. */
export function gatesPassedBy(check: Check): number {
  if (check.state === "delivered") return 2;
  return check.failing.includes(check.sender) || othersIn(check).length === 0 ? 0 : 1;
}
