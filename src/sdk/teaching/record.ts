/**
 * The shortest bad run that the search has found without a rule: the record for who breaks a promise without that rule by
 * hand.
 */
import type { Scenario } from "../../sim/scenario.ts";

/** What the search has found with something switched off, as a lesson's `counterexamples.json` keeps it. */
export interface Counterexample {
  /** The rule that was off, or `mode AP`: a setting. */
  readonly off: string;
  /** The monitor whose promise broke. */
  readonly breaks: string;
  /** The lines of the run's script. */
  readonly script: readonly string[];
}

export interface SearchRecord {
  /** The rule that is off. */
  readonly rule: string;
  /** The monitor whose promise the search broke. */
  readonly breaks: string;
  /** The lines of its script behind the first with which the run begins: its seed and its settings. */
  readonly opens: readonly string[];
  /** What the search then did, line by line; nothing where the promise breaks by itself. */
  readonly actions: readonly string[];
}

/** The records of a lesson, one for each rule that is convicted. */
export function recordsOf({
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
