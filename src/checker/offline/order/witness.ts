import type { HistoryOperation } from "../../operation.ts";
import { withUnknownOutcome } from "./parts.ts";
import type { BudgetTracker } from "./budget.ts";

/** The fraction of the remaining budget to spend on minimizing evidence, capped at `MAX_STATES`. */
const SHARE = 0.5;
const MAX_STATES = 200_000;
/**
 * The base number of states that each search may explore while shrinking the evidence. Most searches are cheap, and an
 * expensive one shouldn't starve the rest.
 */
const STATES_PER_SEARCH = 5_000;
/** The number of extra states that each search may explore per operation in the history. */
const STATES_PER_OPERATION = 20;
/**
 * The first attempt to shrink the evidence keeps only this many of the most recent operations. The number doubles until
 * the kept operations show the violation.
 */
const WINDOW = 8;

/**
 * Shrinks a set of operations that has no valid order, and returns the IDs of the operations needed to show the
 * violation. Removing an operation means making its outcome unknown, so it may take effect at any time after its call,
 * or never. Unless the budget runs out, the result is minimal: removing any one more operation allows a valid order.
 * Tries halves first and single operations last (Zeller & Hildebrandt's delta debugging).
 *
 * @param known The IDs of operations that must stay in the result.
 * @param hasNone Returns true if the operations definitely have no valid order.
 * @param weaken Returns the replacement for a removed operation.
 */
export function evidenceOf(
  operations: readonly HistoryOperation[],
  known: ReadonlySet<number>,
  tracker: BudgetTracker,
  hasNone: (operations: readonly HistoryOperation[], tracker: BudgetTracker) => boolean,
  weaken: (op: HistoryOperation) => HistoryOperation = withUnknownOutcome,
): readonly number[] {
  const share = tracker.share(SHARE).atMost(MAX_STATES);
  const weakened = operations.map(weaken);
  let kept = operations.filter((op) => op.outcome !== "unknown");
  const standsWithout = (dropped: ReadonlySet<HistoryOperation>): boolean => {
    if (share.isExhausted()) return false;
    const heard = new Set(kept.filter((op) => !dropped.has(op)).map((op) => op.id));
    const rest = operations.map((op, i) => (heard.has(op.id) ? op : weakened[i]!));
    return hasNone(
      rest,
      share.atMost(STATES_PER_SEARCH + STATES_PER_OPERATION * operations.length),
    );
  };
  const open = () => kept.filter((op) => !known.has(op.id));
  // The evidence for a violation is usually near the end of the history.
  const byReturn = open().sort((a, b) => (b.returned ?? Infinity) - (a.returned ?? Infinity));
  for (let size = WINDOW; size < byReturn.length; size *= 2) {
    const dropped = new Set(byReturn.slice(size));
    if (!standsWithout(dropped)) continue;
    kept = kept.filter((op) => !dropped.has(op));
    break;
  }
  // Remove whole keys before single operations, because usually only one or two keys are involved.
  const keys = new Set(open().map((op) => op.key));
  for (const key of keys.size > 1 ? keys : []) {
    const dropped = new Set(open().filter((op) => op.key === key));
    if (standsWithout(dropped)) kept = kept.filter((op) => !dropped.has(op));
  }
  for (let size = Math.ceil(open().length / 2); size >= 1;) {
    const candidates = open();
    for (let i = 0; i < candidates.length; i += size) {
      const dropped = new Set(candidates.slice(i, i + size));
      if (standsWithout(dropped)) kept = kept.filter((op) => !dropped.has(op));
    }
    if (size === 1) break;
    size = Math.ceil(size / 2);
  }
  return kept.map((op) => op.id);
}
