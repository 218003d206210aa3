/** Saves the rounds of a final challenge that the learner has cleared, so that they can continue on their next visit. */
import type { FinalChallenge, Plan } from "../../worker/messages/plan.ts";
import { doneIn, type Done } from "./progress.ts";

/** Where a learner starts a final challenge. */
export interface StartingPoint {
  readonly plan: Plan;
  /** The index of the round on the stage. */
  readonly round: number;
  /** How many rounds are open. */
  readonly unlocked: number;
  /** The most rounds that any plan has passed. */
  readonly cleared: number;
}

/** Returns the progress entry which records that `plan` passed the first `count` rounds. */
export function clearedRoundsEntry(lesson: string, count: number, plan: Plan): Done {
  return { lesson, what: "round", id: [count, ...plan].join("-") };
}

/**
 * Returns where a learner with this progress starts: in the first round that they haven't cleared, with the plan that
 * got them there. A learner who has a medal starts from the beginning, with every round open.
 *
 * An entry can come from a file or from an older version of the challenge. One that doesn't fit is ignored.
 */
export function startingPoint(
  { questions, rounds }: Pick<FinalChallenge, "questions" | "rounds">,
  lesson: string,
  done: readonly Done[],
): StartingPoint {
  const initial = questions.map((question) => question.initial);
  if (doneIn(done, lesson, "medal").length > 0)
    return { plan: initial, round: 0, unlocked: rounds.length, cleared: 0 };
  const fits = ([count, ...plan]: readonly number[]): boolean =>
    rounds[count!] !== undefined &&
    plan.length === questions.length &&
    plan.every((option, i) => questions[i]!.options[option] !== undefined);
  const [cleared, ...saved] = doneIn(done, lesson, "round")
    .map(({ id }) => id.split("-").map(Number))
    .filter(fits)
    .reduce((best, entry) => (entry[0]! > best[0]! ? entry : best), [0, ...initial]);
  // After “Unlock all rounds,” the saved plan may answer a question that is now locked.
  const plan = questions.map(({ firstRound }, i) => (firstRound > cleared! ? initial : saved)[i]!);
  return { plan, round: cleared!, unlocked: cleared! + 1, cleared: cleared! };
}
