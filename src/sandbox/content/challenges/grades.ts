/** The results of testing a design, as plain data. */
import type { GoalResult } from "../goals.ts";

/** The test on one seed. */
export interface GradedRun {
  readonly seed: number;
  /** The script that was played. Its load and faults are ordinary lines, so it can be opened like any other. */
  readonly script: string;
  /** The results, in the order of `goalsOf`. */
  readonly results: readonly GoalResult[];
}

/** A goal's worst result, and the run that it came from. */
export interface Verdict extends GoalResult {
  readonly run: GradedRun;
}

/** Returns each goal's worst result among some runs. There must be at least one run. */
export function verdictsOf(runs: readonly GradedRun[]): Verdict[] {
  return runs[0]!.results.map((_, i) =>
    runs
      .map((run) => ({ ...run.results[i]!, run }))
      .reduce((worst, other) => (excess(other) > excess(worst) ? other : worst)),
  );
}

/** Returns how far a value is beyond its nearest limit. It's negative or zero if the goal is met. */
function excess({ goal: { atLeast = -Infinity, atMost = Infinity }, value }: GoalResult): number {
  return value === null ? Infinity : Math.max(value - atMost, atLeast - value);
}
