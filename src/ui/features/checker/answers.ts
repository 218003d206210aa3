import { Check, CircleHelp, X, type LucideIcon } from "lucide-react";
import type {
  Answer,
  Consistency,
  LatticeResult,
  Verdict,
} from "../../../worker/messages/checking.ts";

/**
 * Maps each checker answer, such as "yes" or "no," to an icon. The icons help users who can't tell the colors apart.
 */
export const ANSWER_ICONS: Readonly<Record<Answer, LucideIcon>> = {
  yes: Check,
  no: X,
  unknown: CircleHelp,
};

/**
 * Returns the label that says whether a consistency model holds. While the run is in progress, a "no" for eventual
 * consistency is shown as "not yet," because the replicas can still converge.
 */
export function answerLabel(answer: Answer, consistency: Consistency, running: boolean): string {
  if (answer === "no" && consistency === "eventual" && running) return "not yet";
  return answer === "yes" ? "yes" : answer === "no" ? "no" : "unknown";
}

/** Returns the result for the selected consistency model. Defaults to the strongest model. */
export function selectedResult(
  lattice: readonly LatticeResult[],
  question: Consistency | null,
): LatticeResult | undefined {
  return lattice.find(({ consistency }) => consistency === question) ?? lattice[0];
}

/**
 * Finds the closest weaker consistency model that the history violates, which proves that it also violates the model in
 * `result`. Returns null if the checker found no such model.
 */
export function provenBy(
  lattice: readonly LatticeResult[],
  result: LatticeResult,
): LatticeResult | null {
  const seen = new Set<Consistency>();
  const open = [...result.implies];
  for (let next = open.shift(); next !== undefined; next = open.shift()) {
    if (seen.has(next)) continue;
    seen.add(next);
    const weaker = lattice.find(({ consistency }) => consistency === next);
    if (weaker?.verdict?.answer === "no") return weaker;
    open.push(...(weaker?.implies ?? []));
  }
  return null;
}

/**
 * Returns the checker's verdict for a consistency model. If the model wasn't checked because a weaker one is already
 * violated, returns the weaker model's verdict.
 */
export function proofOf(lattice: readonly LatticeResult[], result: LatticeResult): Verdict | null {
  return (
    result.verdict ?? (result.answer === "no" ? (provenBy(lattice, result)?.verdict ?? null) : null)
  );
}
