/**
 * The records that learners try to beat in challenges. An automated search turns off one protocol rule and looks for
 * runs that violate an invariant. The shortest such run is the record for that rule.
 */
import type { Scenario } from "../../sim/scenario.ts";

/** A run that violates an invariant, found by the automated search and stored in a lesson's `counterexamples.json`. */
export interface Counterexample {
  /**
   * What was changed to make the violation possible: the ID of a rule that was turned off, or a parameter and its
   * value, such as `mode AP`.
   */
  readonly off: string;
  /** The ID of the violated invariant. */
  readonly breaks: string;
  /** The lines of the run's script. */
  readonly script: readonly string[];
}

export interface SearchRecord {
  /** The ID of the protocol rule that is turned off in this run. */
  readonly rule: string;
  /** The ID of the violated invariant. */
  readonly breaks: string;
  /** The script lines that set up the run: its seed, parameters, and rules. */
  readonly opens: readonly string[];
  /**
   * The interventions that the automated search used to cause the violation, as script lines. Empty if the violation
   * occurs without any.
   */
  readonly actions: readonly string[];
}

/**
 * Returns the records that learners can try to beat in a lesson: one for each protocol rule that has a stored
 * counterexample.
 */
export function searchRecords({
  counterexamples = [],
  rules,
}: Pick<Scenario, "rules"> & {
  readonly counterexamples?: readonly Counterexample[];
}): readonly SearchRecord[] {
  return rules.flatMap(({ id: rule }) => {
    const found = counterexamples.find(({ off }) => off === rule);
    if (!found) return [];
    return {
      rule,
      breaks: found.breaks,
      opens: found.script.filter((line) => /^(?:seed|set|rule) /.test(line)),
      actions: found.script.filter((line) => line.startsWith("at ")),
    };
  });
}
