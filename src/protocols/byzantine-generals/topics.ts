/** What the user can make a general lie about. A traitor can change a message's plan, but not its sender (A2). */
import type { Topic } from "#sdk";
import type { GeneralsMessage } from "./messages.ts";
import { rewritePlan } from "./byzantine-behaviors.ts";
import { COMMANDER, LIEUTENANT } from "./selectors.ts";

const claims = (["attack", "retreat"] as const).map((plan) => ({
  id: plan,
  label: plan,
  says: rewritePlan(() => plan),
}));

/** Returns the topic that covers one round's messages. The commander's order is round 0. */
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
  inRound(0, "order", "the order"),
  inRound(1, "report", "the order received"),
  inRound(2, "second-report", "the reports received (m = 2)"),
  inRound(3, "third-report", "the reports of reports (m = 3)"),
];
