/** Sums up a learner's stars at the end of a lesson. */

interface Result {
  readonly earned: boolean;
  readonly isOptional: boolean;
}

/** Returns the scorecard's headline, and a note about the stars that are left in optional scenes, if there are any. */
export function describeScore(stars: readonly Result[]): { headline: string; note: string | null } {
  const left = stars.filter(({ earned }) => !earned);
  const optional = left.filter(({ isOptional }) => isOptional).length;
  const earned = stars.length - left.length;
  if (earned === 0)
    return { headline: "You’ve finished the lesson. Ready to earn some stars?", note: null };
  if (left.length === 0) return { headline: "You earned every star!", note: null };
  return {
    headline:
      left.length === optional
        ? "You earned every star in the required scenes!"
        : `You earned ${earned} of ${stars.length} stars.`,
    note:
      optional === 0
        ? null
        : optional === 1
          ? "An optional scene has 1 bonus star left."
          : `Optional scenes have ${optional} bonus stars left.`,
  };
}
