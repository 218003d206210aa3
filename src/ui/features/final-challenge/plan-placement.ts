import type { FinalChallenge } from "../../../worker/messages/plan.ts";

/** The narrowest window that can have the plan under the picture, in CSS pixels. */
export const MIN_WINDOW_WIDTH = 1280;

/** Returns how tall a window must be for the picture to stay large above the plan, in CSS pixels. */
export function minWindowHeight({ questions }: FinalChallenge): number {
  const timed = questions.filter(({ isTimed }) => isTimed).length;
  if (timed === 0) return 680;
  if (questions.length >= 4) return 960;
  // The other questions take a row of their own under the schedule, as a third move does.
  return timed < questions.length || timed === 3 ? 900 : 820;
}
