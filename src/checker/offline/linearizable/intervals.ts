import { findOrder, type Found } from "../order/search.ts";
import { partsOf, unheard } from "../order/parts.ts";
import type { BudgetTracker } from "../order/budget.ts";
import type { StateSpace } from "../order/space.ts";
import type { HistoryOperation } from "../../operation.ts";

/** Looks for an order of one object's operations that keeps real time. @param grace see `Problem`. */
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
 * Operations in as many chains as there are ever open at once; in a chain each returns before the next is called. Who
 * asked does not matter to linearizability, so that a thousand processes that come and go make no more than that.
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
 * The history up to a place: what had not returned by then is unheard. What merely failed stays failed, so that a
 * violation is laid on the read that saw it.
 */
export function upTo(
  operations: readonly HistoryOperation[],
  place: number,
): readonly HistoryOperation[] {
  const isKnown = (op: HistoryOperation) =>
    (op.returned ?? Infinity) <= place || (op.outcome === "fail" && op.output !== false);
  return operations.filter((op) => op.called < place).map((op) => (isKnown(op) ? op : unheard(op)));
}

/** Whether one operation must come before another in real time. */
export function precedes(a: HistoryOperation, b: HistoryOperation): boolean {
  return a.outcome !== "unknown" && a.returned !== null && a.returned < b.called;
}
