import type { HistoryOperation } from "../../operation.ts";
import type { Consistency, Verdict } from "../../verdict.ts";

/** A violation that shows without a search. */
export interface Anomaly {
  readonly anomaly: string;
  readonly accused: HistoryOperation;
  /** The other operations that show it. */
  readonly others: readonly HistoryOperation[];
  readonly sentence: string;
}

/** Looks through one object's operations, in the order of calls. @param initial the state in which it began. */
export type Pass = (operations: readonly HistoryOperation[], initial: unknown) => Anomaly | null;

export function verdictOf(
  { anomaly, accused, others, sentence }: Anomaly,
  consistency: Consistency,
): Verdict {
  const evidence = [...new Set([accused, ...others].map((op) => op.id))].sort((a, b) => a - b);
  return {
    consistency,
    answer: "no",
    anomaly,
    evidence,
    last: accused.id,
    eli5: sentence,
    expert: sentence,
    explored: 0,
  };
}

/** The operations of a function that were ok. */
export function completed(operations: readonly HistoryOperation[], f: string): HistoryOperation[] {
  return operations.filter((op) => op.f === f && op.outcome === "ok");
}

export const byReturn = (a: HistoryOperation, b: HistoryOperation): number =>
  a.returned! - b.returned!;
