import type { History } from "../../operation.ts";
import type { Budget } from "../../verdict.ts";
import { accessesOf } from "./accesses.ts";
import { Limits } from "./limits.ts";
import type { Pattern } from "./pattern.ts";
import { explain, withCandidates, type Condition, type Explained } from "./sources.ts";

/**
 * The minimum number of search states allowed for shrinking the evidence, even if the check itself had a smaller
 * budget.
 */
const SHRINKING = 2_000_000;

/**
 * A set of operations that violates the consistency model no matter which write each read saw. It is minimal unless the
 * budget ran out.
 */
export interface Evidence {
  /** The operation IDs, in call order. */
  readonly ids: readonly number[];
  /**
   * The violation found when the evidence is checked without the rest of the history. It identifies reads and writes by
   * their indexes in the `alone` field.
   */
  readonly pattern: Pattern;
  readonly alone: ReturnType<typeof accessesOf>;
}

/**
 * Minimizes the evidence by removing operations as long as the rest still violate the condition. Removing a write also
 * removes the reads of its value, because a read without its write would prove nothing.
 */
export function evidenceOf(
  history: History,
  whole: ReturnType<typeof accessesOf>,
  refuted: Explained,
  condition: Condition,
  budget: Budget,
): Evidence {
  const indexes = [...withCandidates(whole, refuted.accesses)];
  const isWrite = (index: number) => whole.list[index]!.writes;
  const limits = new Limits({ ...budget, states: Math.max(budget.states, SHRINKING) });
  const fails = (only: ReadonlySet<number>) => {
    limits.explored += history.operations.length;
    const alone = accessesOf(history, only);
    const { answer, pattern } = explain(alone, condition, limits);
    return answer === "no" ? { alone, pattern: pattern! } : null;
  };
  let left = {
    ids: new Set(indexes.map((index) => whole.list[index]!.id)),
    alone: whole,
    pattern: refuted.pattern!,
  };
  // Remove reads first, which makes most writes irrelevant. Start with large chunks, because most operations aren't
  // involved.
  const candidates = [
    ...indexes.filter((index) => !isWrite(index)),
    ...indexes.filter((index) => isWrite(index)),
  ].map((index) => whole.list[index]!.id);
  for (let size = 1 << (31 - Math.clz32(candidates.length)); size >= 1; size >>= 1) {
    for (let i = 0; i < candidates.length && limits.reached === null; i += size) {
      const out = new Set(candidates.slice(i, i + size));
      const rest = new Set([...left.ids].filter((id) => !out.has(id)));
      if (rest.size === left.ids.size) continue;
      const found = fails(rest);
      if (found) left = { ...found, ids: new Set(found.alone.list.map((access) => access.id)) };
    }
  }
  const { alone, pattern } = fails(left.ids) ?? left;
  const order = new Map(whole.list.map((access, index) => [access.id, index]));
  return {
    ids: [...left.ids].toSorted((a, b) => order.get(a)! - order.get(b)!),
    pattern,
    alone,
  };
}
