/** Works out what a job charges when its first worker crashes and a second worker deduplicates the redelivery. */

export const PRICE = 50;

type Write = "record" | "charge";

/** What each design commits in its first two steps. The third step is always the ack. */
export const DESIGNS = {
  "Record first": [["record"], ["charge"]],
  "Charge first": [["charge"], ["record"]],
  "Both together": [[], ["charge", "record"]],
} satisfies Record<string, Write[][]>;
export type Design = keyof typeof DESIGNS;

/** The number of steps, including the ack. */
export const STEPS = 3;

/** Returns the outcome if the first worker crashes after finishing this many steps. */
export function outcomeOf(design: Design, finished: number) {
  const steps: Write[][] = DESIGNS[design];
  const saved = steps.slice(0, finished).flat();
  const [isRecorded, isCharged] = [saved.includes("record"), saved.includes("charge")];
  const isRedelivered = finished < STEPS;
  const isRepeated = isRedelivered && !isRecorded;
  const paid = PRICE * (Number(isCharged) + Number(isRepeated));
  return { isRecorded, isCharged, isRedelivered, isRepeated, paid };
}
