import { Check, CircleHelp, X, type LucideIcon } from "lucide-react";
import type {
  Answer,
  Consistency,
  LatticeResult,
  Verdict,
} from "../../../worker/messages/checking.ts";

/** An icon for each answer, so that answers don't differ by color alone. */
export const ANSWER_ICONS: Readonly<Record<Answer, LucideIcon>> = {
  yes: Check,
  no: X,
  unknown: CircleHelp,
};

/**
 * Returns the label for an answer. During a run, a "no" for eventual consistency is "not yet," because the replicas
 * can still converge.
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
 * Finds the reason for a "no" that the checker inferred without checking: the nearest weaker model that was checked
 * and violated. Returns null if there is none.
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

/** Returns the verdict behind a result: its own, or that of the weaker model whose violation implies it. */
export function proofOf(lattice: readonly LatticeResult[], result: LatticeResult): Verdict | null {
  return (
    result.verdict ?? (result.answer === "no" ? (provenBy(lattice, result)?.verdict ?? null) : null)
  );
}
