/** Sums up a learner's stars at the end of a lesson. */
import { plural } from "../../../sim/text/plural.ts";
import type { Star } from "../../store/stars.ts";

interface Tally {
  readonly label: string;
  readonly count: string;
  readonly hasStars: boolean;
}

interface Result {
  readonly earned: boolean;
  readonly isOptional: boolean;
}

/** The words for each kind of star, before and after the learner has earned one. */
const KINDS = {
  prediction: { offered: "Questions", earned: "Right on the first try" },
  puzzle: { offered: "Puzzles", earned: "Puzzles solved" },
  experiment: { offered: "Experiments", earned: "Experiments completed" },
  turn: { offered: "Exercises", earned: "Exercises solved" },
};

/**
 * Returns the scorecard's headline, and a note about the stars that are left in optional scenes, if there are any.
 * @param medal The name of the best medal from the final challenge, such as “gold,” or null if there's none.
 */
export function describeScore(
  stars: readonly Result[],
  medal: string | null = null,
): { headline: string; note: string | null } {
  const left = stars.filter(({ earned }) => !earned);
  const optional = left.filter(({ isOptional }) => isOptional).length;
  const earned = stars.length - left.length;
  if (earned === 0) {
    const opening = medal ? `You earned the ${medal} medal!` : "You’ve finished the lesson.";
    return { headline: `${opening} Ready to earn some stars?`, note: null };
  }
  const opening = medal ? `You earned the ${medal} medal and` : "You earned";
  if (left.length === 0) return { headline: `${opening} every star!`, note: null };
  return {
    headline:
      left.length === optional
        ? `${opening} every star in the required scenes!`
        : `${opening} ${earned} of ${stars.length} stars${medal ? "!" : "."}`,
    note:
      optional === 0
        ? null
        : optional === 1
          ? "An optional scene has 1 bonus star left."
          : `Optional scenes have ${optional} bonus stars left.`,
  };
}

/** Counts each kind of star. A kind with none earned reads as an offer, because the learner may only have skipped it. */
export function tallyStars(stars: readonly Pick<Star, "what" | "earned">[]): readonly Tally[] {
  return Object.entries(KINDS).flatMap(([what, labels]) => {
    const own = stars.filter((star) => star.what === what);
    const earned = own.filter((star) => star.earned).length;
    if (own.length === 0) return [];
    const offer = plural(own.length, "{n} star to earn", "{n} stars to earn");
    return earned === 0
      ? { label: labels.offered, count: offer, hasStars: false }
      : { label: labels.earned, count: `${earned} of ${own.length}`, hasStars: true };
  });
}
