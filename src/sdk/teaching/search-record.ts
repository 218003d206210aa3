/**
 * The records to beat in challenges. A record is the shortest counterexample that the search found with one rule
 * turned off.
 */
import type { Scenario } from "../../sim/scenario.ts";

/** A counterexample that the search found, as stored in a lesson's `counterexamples.json`. */
export interface Counterexample {
  /** The rule that was turned off, or a parameter and its value, such as `mode AP`. */
  readonly off: string;
  /** The ID of the violated invariant. */
  readonly breaks: string;
  /** The lines of the run's script. */
  readonly script: readonly string[];
}

export interface SearchRecord {
  /** The rule that is off. */
  readonly rule: string;
  /** The ID of the violated invariant. */
  readonly breaks: string;
  /** The script lines that set up the run: its seed, parameters, and rules. */
  readonly opens: readonly string[];
  /** The search's interventions, as script lines. Empty if the violation occurs without any. */
  readonly actions: readonly string[];
}

/** Returns a lesson's records, one for each rule that has a counterexample. */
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
