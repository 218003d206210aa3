/** Turns a plan for a final challenge into scripts, and its results into a score. */
import { numeral } from "../../sim/text/plural.ts";
import type { Micros } from "../../sim/time.ts";
import type {
  FinalChallenge,
  Plan,
  PlanOption,
  PlanQuestion,
  Round,
  RoundResult,
  Scoring,
} from "./final-challenge.ts";

export function optionsOf({ questions }: FinalChallenge, plan: Plan): readonly PlanOption[] {
  return questions.map(({ options }, i) => options[plan[i]!]!);
}

/** Returns the questions that the learner can answer once `unlocked` rounds are open, each with its index in the plan. */
export function openQuestions(
  { questions }: FinalChallenge,
  unlocked: number,
): readonly (readonly [index: number, question: PlanQuestion])[] {
  return [...questions.entries()].filter(([, { firstRound }]) => firstRound < unlocked);
}

/** Returns when an option of a timed question makes its move, in simulated µs, or null if it makes none. */
export function moveTimeOf({ lines }: PlanOption): Micros | null {
  return lines[0]?.at ?? null;
}

/**
 * Returns the script of a round with the chosen options. An option's setup lines override the round's, and its timed
 * lines are merged with the round's in time order.
 */
export function roundScript({ lines, ends }: Round, options: readonly PlanOption[]): string {
  const merged = [...lines, ...options.flatMap((option) => option.lines)]
    .toSorted((a, b) => (a.at ?? -1) - (b.at ?? -1))
    .map(({ text }) => text);
  return [...merged, `until ${ends}us`, ""].join("\n");
}

/** Returns the score of a plan that has passed every round, rounded as the page shows it. */
export function scoreOf(
  challenge: FinalChallenge,
  plan: Plan,
  results: readonly RoundResult[],
): number {
  const { type, decimals } = challenge.scoring;
  const samples = type === "average" ? total(results.map((result) => result.samples)) : 1;
  const values =
    type === "cost"
      ? optionsOf(challenge, plan).map(({ cost }) => cost)
      : results.map(({ sum }) => sum);
  return Number((total(values) / samples).toFixed(decimals));
}

const total = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Returns whether `score` is at least as good as `target`. */
export function reaches({ gold, silver }: Scoring, score: number, target: number): boolean {
  return gold < silver ? score <= target : score >= target;
}

/** Returns the medal for a score: 1 for bronze, 2 for silver, and 3 for gold. */
export function medalOf(scoring: Scoring, score: number): number {
  return 1 + [scoring.silver, scoring.gold].filter((mark) => reaches(scoring, score, mark)).length;
}

export function formatScore({ prefix, suffix, decimals }: Scoring, score: number): string {
  return (
    prefix + score.toFixed(decimals).replace(/^\d+/, (whole) => numeral(Number(whole))) + suffix
  );
}
