import { findOrder, type Found } from "../order/search.ts";
import { partsOf, withUnknownOutcome } from "../order/parts.ts";
import type { BudgetTracker } from "../order/budget.ts";
import type { StateSpace } from "../order/space.ts";
import type { HistoryOperation } from "../../operation.ts";

/**
 * Searches for an order of one object's operations that respects real time.
 *
 * @param grace See `Problem.grace`.
 */
export function orderInRealTime(
  operations: readonly HistoryOperation[],
  space: StateSpace,
  tracker: BudgetTracker,
  grace = Infinity,
): Found {
  const { certain, optional } = partsOf(operations, space.model);
  return findOrder(
    {
      space,
      chains: chainsOf(certain),
      optional: optional.map((op) => ({ op, chain: 0, after: 0 })),
      realTime: true,
      grace,
    },
    tracker,
  );
}

/**
 * Partitions operations into chains in which each operation returns before the next is called. Linearizability ignores
 * which process made a call, so the number of chains equals the peak concurrency, even with thousands of processes.
 */
function chainsOf(certain: readonly HistoryOperation[]): HistoryOperation[][] {
  const chains: HistoryOperation[][] = [];
  for (const op of [...certain].sort((a, b) => a.called - b.called)) {
    const free = chains.find((chain) => (chain.at(-1)!.returned ?? Infinity) < op.called);
    if (free) free.push(op);
    else chains.push([op]);
  }
  return chains;
}

/**
 * Returns the history as it stood at `position`. Operations that were still pending get an unknown outcome. However, an
 * operation that later fails stays failed (unless it is a rejected cas), so a read that sees a failed write gets the
 * blame.
 */
export function upTo(
  operations: readonly HistoryOperation[],
  position: number,
): readonly HistoryOperation[] {
  const isKnown = (op: HistoryOperation) =>
    (op.returned ?? Infinity) <= position || (op.outcome === "fail" && op.output !== false);
  return operations
    .filter((op) => op.called < position)
    .map((op) => (isKnown(op) ? op : withUnknownOutcome(op)));
}

/** Returns true if `a` must precede `b` in real time. */
export function precedes(a: HistoryOperation, b: HistoryOperation): boolean {
  return a.outcome !== "unknown" && a.returned !== null && a.returned < b.called;
}
