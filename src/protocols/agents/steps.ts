/** An agent's work: a chain of steps that go wrong independently. A check may find a mistake; the step is then tried once more. */
import { drawAgain, happens, numberOf, type RandomValue, type Settings } from "#sdk";

export interface Work {
  readonly steps: number;
  /** The probability that one try is right. */
  readonly accuracy: number;
  /** The probability that the check finds a mistake; 0 without a check. */
  readonly detection: number;
}

/** `corrected`: right at the second try. `wrong`: a mistake that was not found. `failed`: both tries were found wrong. */
export type StepResult = "right" | "corrected" | "wrong" | "failed";
/** What became of a whole chain. */
export type Quality = Exclude<StepResult, "corrected">;

/** The work of a task that is created under these knobs. */
export const workOf = (parameters: Settings["parameters"]): Work => ({
  steps: numberOf(parameters["steps"]),
  accuracy: numberOf(parameters["accuracy"]),
  detection: numberOf(parameters["check"]) || 0,
});

/** One step, with its check and its second try. */
export function takeStep({ accuracy, detection }: Work, random: RandomValue): StepResult {
  for (const attempt of [0, 1]) {
    if (happens(drawAgain(random, attempt), accuracy)) return attempt === 0 ? "right" : "corrected";
    if (!happens(drawAgain(random, 2 + attempt), detection)) return "wrong";
  }
  return "failed";
}

/** One bad step spoils the chain. */
export const qualityOf = (results: readonly StepResult[]): Quality =>
  results.includes("failed") ? "failed" : results.includes("wrong") ? "wrong" : "right";

/** The computed probability of each quality. */
export function qualityProbabilities({
  steps,
  accuracy,
  detection,
}: Work): Record<Quality, number> {
  const found = (1 - accuracy) * detection;
  const right = (accuracy + found * accuracy) ** steps;
  const completed = (1 - found * found) ** steps;
  return { right, wrong: Math.max(0, completed - right), failed: 1 - completed };
}
