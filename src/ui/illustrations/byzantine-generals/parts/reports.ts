/** This file previews the accomplice's reports while the learner plans the final challenge. */
import type { General, Siege } from "../../../../protocols/byzantine-generals/siege.ts";
import type { PictureProps } from "../../kit/index.ts";
import { planIn } from "./trips.ts";

/** Returns the order and the accomplice's report that a lieutenant will get under the learner's plan. */
export function plannedVotes(
  { facts: { commander, lieutenants }, messages }: PictureProps<Siege>,
  plan: readonly number[],
  id: string,
): General["votes"] {
  const accomplice = lieutenants.find(({ isTraitor }) => isTraitor);
  const [order, own] = [accomplice?.id, id].map((receiver) =>
    messages.find(({ from, to }) => from === commander.id && to === receiver),
  );
  if (!order || !own) return [];
  const truth = planIn(order);
  // These match the third question in final-challenge.md: Reversed, Split, Scare Eli, and Lure Eli.
  const reports = [
    truth === "attack" ? "retreat" : "attack",
    ["g1", "g3", "g5"].includes(id) ? "attack" : "retreat",
    id === "g5" ? "retreat" : truth,
    id === "g5" ? "attack" : truth,
  ] as const;
  return [
    { from: commander.id, plan: planIn(own) },
    { from: order.to, plan: reports[plan[2]!]! },
  ];
}
