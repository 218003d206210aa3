/** This file previews the accomplice's reports while the learner plans the final challenge. */
import type { General, Siege } from "../../../../protocols/byzantine-generals/siege.ts";
import type { PictureProps } from "../../kit/index.ts";
import { planIn } from "./trips.ts";

/** Returns the votes that a lieutenant will count under the learner's plan. */
export function plannedVotes(
  { facts: { commander, lieutenants }, messages }: PictureProps<Siege>,
  plan: readonly number[],
  id: string,
): General["votes"] {
  const orderTo = (receiver: string | undefined) => {
    const order = messages.find(({ from, to }) => from === commander.id && to === receiver);
    return order ? planIn(order) : null;
  };
  const accomplice = lieutenants.find(({ isTraitor }) => isTraitor)?.id;
  const truth = orderTo(accomplice);
  // These match the first question in final-challenge.md: Reversed, Split, Scare Eli, and Lure Eli.
  const reports = [
    truth === "attack" ? "retreat" : "attack",
    ["g1", "g3", "g5"].includes(id) ? "attack" : "retreat",
    id === "g5" ? "retreat" : truth,
    id === "g5" ? "attack" : truth,
  ] as const;
  return lieutenants.map(({ id: from }) => ({
    from: from === id ? commander.id : from,
    plan: from === accomplice ? reports[plan[0]!]! : orderTo(from),
  }));
}
