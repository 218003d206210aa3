/**
 * The end of a history from its last certain state. At the moment at which a write or a read takes effect, the state
 * is known, whatever happened before: that operation is the anchor. What returned before its call is over. What
 * overlaps it took effect before it, or after it and by its own return. If the rest has no order from that state, the
 * history has none, and the proof does not grow with what came before.
 */
import type { AnyModel } from "../../models/model.ts";
import type { HistoryOperation } from "../../operation.ts";
import { partsOf, unheard } from "../order/parts.ts";
import type { BudgetTracker } from "../order/budget.ts";
import { StateSpace } from "../order/space.ts";
import { orderInRealTime, precedes } from "./intervals.ts";

export interface Window {
  /** Null where the window is the whole history. */
  readonly anchor: HistoryOperation | null;
  /** What may take effect after the anchor. */
  readonly operations: readonly HistoryOperation[];
  /** Begins in the anchor's state, and understands {@link perhaps}. */
  readonly space: StateSpace;
}

/** So many of the latest anchors are tried; beyond them the distance doubles. */
const NEAREST = 6;
/** States for all anchors together. */
const STATES = 100_000;
const PERHAPS = "perhaps ";

/** The operation as one that takes effect between its call and its return, or not at all. */
export function perhaps(op: HistoryOperation, model: AnyModel): HistoryOperation {
  if (op.outcome === "unknown" || op.f.startsWith(PERHAPS)) return op;
  if (op.outcome === "fail" || model.readsOnly(op)) return { ...unheard(op), outcome: "fail" };
  return { ...op, f: PERHAPS + op.f };
}

/** The operation as it is when it does take effect. */
export function certainly(op: HistoryOperation): HistoryOperation {
  return { ...op, f: op.f.replace(PERHAPS, "") };
}

/**
 * A short window that has no order; null when none was found.
 *
 * @param prefix one object's operations up to the return of `last`.
 */
export function windowWithoutOrder(
  prefix: readonly HistoryOperation[],
  last: HistoryOperation,
  model: AnyModel,
  tracker: BudgetTracker,
): Window | null {
  const share = tracker.atMost(STATES);
  const anchors = prefix.filter(
    (op) => op.outcome === "ok" && precedes(op, last) && model.stateAfter?.(op) !== undefined,
  );
  for (
    let back = 1;
    back <= anchors.length && !share.isEmpty();
    back += back < NEAREST ? 1 : back
  ) {
    const window = windowFrom(anchors.at(-back)!, prefix, model);
    if (orderInRealTime(window.operations, window.space, share).answer === "no") return window;
  }
  return null;
}

export function windowFrom(
  anchor: HistoryOperation | null,
  prefix: readonly HistoryOperation[],
  model: AnyModel,
): Window {
  const { certain, optional } = partsOf(
    anchor ? prefix.filter((op) => op !== anchor && !precedes(op, anchor)) : prefix,
    model,
  );
  const state: unknown = anchor && model.stateAfter?.(anchor);
  const space = new StateSpace({
    ...model,
    ...(anchor && { initialOf: () => state }),
    pruningHints: {},
    step: (before: unknown, op): readonly unknown[] =>
      op.f.startsWith(PERHAPS)
        ? [...model.step(before, certainly(op)), before]
        : model.step(before, op),
    readsOnly: (op) => !op.f.startsWith(PERHAPS) && model.readsOnly(op),
  });
  const later = certain.map((op) => (!anchor || precedes(anchor, op) ? op : perhaps(op, model)));
  return { anchor, operations: [...later, ...optional], space };
}
