/** The delays that the learner adds in the final challenge. */

/** The options of the first two questions in final-challenge.md, in seconds. */
export const DELAYS = [0, 1, 1.8, 2.8];

/** Returns the seconds that the plan adds to a service's responses. */
export const delayOf = (service: string, plan: readonly number[] | undefined): number =>
  DELAYS[plan?.[["pay", "bank"].indexOf(service)] ?? 0]!;
