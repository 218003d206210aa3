/** The termination rules, for a coordinator that crashes partway through its messages. */
import type { State } from "./hasty-abort.ts";

/** The order in which the coordinator writes to the shops in each phase: the bakery, the band, and the hall. */
export const RECIPIENTS = [1, 2, 0];

/** Returns the states of the hall, the bakery, and the band after `sent` pre-commits and commits in total. */
export const statesAfterSending = (sent: number): readonly State[] =>
  [0, 1, 2].map((shop) => {
    const place = RECIPIENTS.indexOf(shop);
    return sent > place + 3 ? "committed" : sent > place ? "committable" : "uncertain";
  });

/** Returns the index of the first rule that fits. */
export function ruleFor(states: readonly State[]): number {
  if (states.includes("committed") || states.includes("aborted")) return 0;
  return states.includes("committable") ? 1 : 2;
}
