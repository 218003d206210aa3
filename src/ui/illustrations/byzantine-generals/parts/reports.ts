/** This file previews the accomplice's reports while the learner plans the final challenge. */
import type { General, Siege } from "../../../../protocols/byzantine-generals/siege.ts";
import type { PictureProps } from "../../kit/index.ts";
import { planIn } from "./trips.ts";

/** Returns the vote that the accomplice will send to a lieutenant under the learner's plan. */
export function plannedReport(
  { facts: { commander, lieutenants }, messages }: PictureProps<Siege>,
  plan: readonly number[],
  id: string,
): General["votes"] {
  const accomplice = lieutenants.find(({ isTraitor }) => isTraitor);
  const order = messages.find(({ from, to }) => from === commander.id && to === accomplice?.id);
  if (!order) return [];
  const truth = planIn(order);
  // These match the third question in final-challenge.md: Reversed, Split, Scare Eli, and Lure Eli.
  const reports = [
    truth === "attack" ? "retreat" : "attack",
    ["g1", "g3", "g5"].includes(id) ? "attack" : "retreat",
    id === "g5" ? "retreat" : truth,
    id === "g5" ? "attack" : truth,
  ] as const;
  return [{ from: order.to, plan: reports[plan[2]!]! }];
}
