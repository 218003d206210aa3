import { Check, CircleHelp, X, type LucideIcon } from "lucide-react";
import type {
  Answer,
  Consistency,
  LatticeResult,
  Verdict,
} from "../../../worker/messages/checking.ts";

/** Beside its colour each answer has a sign and a word. */
export const SIGN: Readonly<Record<Answer, LucideIcon>> = {
  yes: Check,
  no: X,
  unknown: CircleHelp,
};

/** An answer in a word. What a run's copies do not agree on now, they may still come to agree on. */
export function wordFor(answer: Answer, question: Consistency, running: boolean): string {
  if (answer === "no" && question === "eventual" && running) return "not yet";
  return answer === "yes" ? "yes" : answer === "no" ? "no" : "unknown";
}

/** What is most worth asking: the strongest consistency. */
export function chosenOf(
  lattice: readonly LatticeResult[],
  question: Consistency | null,
): LatticeResult | undefined {
  return lattice.find(({ consistency }) => consistency === question) ?? lattice[0];
}

/** What a verdict that was not needed follows from, for a no: the strongest of what it implies that was judged and broken. */
export function provenBy(
  lattice: readonly LatticeResult[],
  of: LatticeResult,
): LatticeResult | null {
  const seen = new Set<Consistency>();
  const open = [...of.implies];
  for (let next = open.shift(); next !== undefined; next = open.shift()) {
    if (seen.has(next)) continue;
    seen.add(next);
    const weaker = lattice.find(({ consistency }) => consistency === next);
    if (weaker?.verdict?.answer === "no") return weaker;
    open.push(...(weaker?.implies ?? []));
  }
  return null;
}

/** The verdict that proves an answer: its own, or the one that it follows from. */
export function proofOf(lattice: readonly LatticeResult[], of: LatticeResult): Verdict | null {
  return of.verdict ?? (of.answer === "no" ? (provenBy(lattice, of)?.verdict ?? null) : null);
}
