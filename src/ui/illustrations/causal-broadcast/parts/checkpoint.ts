/** What each delivery rule says about a held message, and how far the message gets. */
import type { Check, Line } from "../../../../protocols/causal-broadcast/phones.ts";

/** Returns the members other than the sender whose messages a timestamp counts. */
export const othersIn = ({ sender, vector }: Line): string[] =>
  Object.keys(vector).filter((id) => id !== sender && vector[id]! > 0);

/** Returns the verdicts of rule 1 and rule 2. Each one names a member and the messages from them that must come first. */
export function verdictsOn(check: Check, own: Line["vector"]) {
  const { sender, vector, failing } = check;
  const others = othersIn(check);
  const other = others.find((id) => failing.includes(id)) ?? others[0];
  const verdictFor = (from: string, count: number) => ({
    isShut: failing.includes(from),
    from,
    needs: Array.from({ length: count }, (_, i) => ({
      number: i + 1,
      isSeen: i < (own[from] ?? 0),
    })),
  });
  return [
    verdictFor(sender, (vector[sender] ?? 1) - 1),
    other === undefined
      ? { isShut: false, from: sender, needs: [] }
      : verdictFor(other, vector[other] ?? 0),
  ] as const;
}

export type Verdict = ReturnType<typeof verdictsOn>[number];

/** Returns the gate that stops a message, or else the last one that could have stopped it. */
export const decidingGateOf = (check: Check): 0 | 1 =>
  check.failing.includes(check.sender) || othersIn(check).length === 0 ? 0 : 1;

/** Returns how many gates a message has passed. A ready one is still at its deciding gate. */
export const gatesPassedBy = (check: Check): number =>
  check.state === "delivered" ? 2 : decidingGateOf(check);
