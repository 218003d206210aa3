import type { Attempt } from "../../store/challenge-player.ts";

/** How many plans fit side by side on a phone. */
const MAX_ATTEMPTS = 4;

interface ComparedAttempt extends Attempt {
  /** Whether each question's answer differs from the previous attempt's. */
  readonly changed: readonly boolean[];
}

/** Returns the latest attempts, oldest first, and compares each one with the attempt before it. */
export function latestAttempts(attempts: readonly Attempt[]): readonly ComparedAttempt[] {
  return attempts
    .map((attempt, i) => {
      const previous = attempts[i - 1] ?? attempt;
      return { ...attempt, changed: attempt.plan.map((option, j) => option !== previous.plan[j]) };
    })
    .slice(-MAX_ATTEMPTS);
}
