/** What a general can be made to lie about. It can change the plan in what it sends, but not whose message that is (A2). */
import type { Topic } from "#sdk";
import type { GeneralsMessage } from "./messages.ts";
import { rewritePlan } from "./byzantine-behaviors.ts";
import { COMMANDER, LIEUTENANT } from "./selectors.ts";

const claims = (["attack", "retreat"] as const).map((plan) => ({
  id: plan,
  label: `“${plan}”`,
  says: rewritePlan(() => plan),
}));

/** The messages of one round; the order is round 0. */
const inRound = (round: number, id: string, label: string): Topic => ({
  id,
  label,
  from: round === 0 ? COMMANDER : LIEUTENANT,
  to: LIEUTENANT,
  covers(message) {
    const sent = message as GeneralsMessage;
    return (sent.type === "Order" ? 0 : sent.path.length - 1) === round;
  },
  claims,
});

export const topics: readonly Topic[] = [
  inRound(0, "order", "its order"),
  inRound(1, "report", "the order that it got"),
  inRound(2, "second-report", "the reports that it got (m = 2)"),
  inRound(3, "third-report", "the reports of reports that it got (m = 3)"),
];
