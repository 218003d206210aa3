/** Reduces a nonlinearizable prefix to a few operations that show the user why it fails. */
import { seenBy, writtenBy } from "../../models/cas-register.ts";
import type { AnyModel } from "../../models/model.ts";
import { initialState } from "../../models/starting.ts";
import type { History, HistoryOperation } from "../../operation.ts";
import { evidenceOf } from "../order/witness.ts";
import { deadEndsOf, triedOrders } from "../order/dead-ends.ts";
import type { BudgetTracker } from "../order/budget.ts";
import { StateSpace } from "../order/space.ts";
import { describeViolation, describePossible } from "../../describe.ts";
import { equal, canonicalString } from "../../value.ts";
import type { Verdict } from "../../verdict.ts";
import { orderInRealTime, precedes } from "./intervals.ts";
import { asDefinite, asTentative, windowFrom, type Window } from "./window.ts";

/** A prefix of one object's history that is not linearizable. */
export interface Violation {
  readonly operations: readonly HistoryOperation[];
  /** The operation in the prefix that returned last. */
  readonly last: HistoryOperation;
  /** True if the prefix is known to be linearizable without the result of `last`. */
  readonly isFirst: boolean;
  /**
   * A suffix of `operations` that is enough to show the violation. Null if there are so few operations that the proof
   * uses them all.
   */
  readonly window: Window | null;
}

/** The maximum number of values or operations to list in a proof. */
const MAX_LISTED = 12;
/** The number of search states allowed for determining which values a register could have held. */
const STATES = 50_000;

export function proofOf(
  violation: Violation,
  history: History,
  model: AnyModel,
  tracker: BudgetTracker,
): Verdict {
  const { operations, last, isFirst, window } = violation;
  const space = window?.space ?? new StateSpace(model);
  const possible =
    isFirst && model.id.endsWith("register")
      ? possibleValues(window ?? windowFrom(null, operations, model), last, tracker.atMost(STATES))
      : [];
  const ids = evidenceOf(
    window?.operations ?? operations,
    new Set(isFirst ? [last.id] : []),
    tracker,
    (some, share) => orderInRealTime(some, space, share).answer === "no",
    window ? (op) => asTentative(op, space.model) : undefined,
  );
  const needed = [...(window?.anchor ? [window.anchor.id] : []), ...ids].map(
    (id) => history.operations[id]!,
  );
  const { sources, tried } = window
    ? writersAround(needed, possible, violation, model)
    : deadEndsOf(needed, history.operations, space, tracker, precedes);
  const held = possible.length === 0 ? "" : describePossible(last, possible, seenBy(last));
  const { eli5, expert } = describeViolation(history, needed, isFirst ? last : null, sources, held);
  return {
    consistency: "linearizable",
    answer: "no",
    evidence: [...needed.map((op) => op.id), ...(sources ?? [])].sort((a, b) => a - b),
    ...(isFirst ? { last: last.id } : {}),
    ...(sources === null ? {} : { sources }),
    tried,
    eli5: possible.length > 1 ? `${eli5} ${held}` : eli5,
    expert,
    explored: tracker.explored,
  };
}

const asReadOf = (op: HistoryOperation, output: unknown): HistoryOperation => ({
  ...op,
  f: "read",
  input: null,
  output,
});

/**
 * Returns the values that `last`, the operation with the invalid result, could validly have seen. The list may include
 * some impossible values too.
 */
function possibleValues(
  { operations, space }: Window,
  last: HistoryOperation,
  tracker: BudgetTracker,
): readonly unknown[] {
  if (seenBy(last) === undefined) return [];
  const written = [
    initialState(space.model, last.key),
    ...operations.map((op) => writtenBy(asDefinite(op))),
  ];
  const values = new Map(
    written
      .filter((value) => value !== undefined && !equal(value, seenBy(last)))
      .map((value) => [canonicalString(value), value]),
  );
  if (values.size > MAX_LISTED) return [];
  const possible = [...values.keys()]
    .sort()
    .map((text) => values.get(text))
    .filter((value) => {
      const changed = operations.map((op) => (op.id === last.id ? asReadOf(op, value) : op));
      return orderInRealTime(changed, space, tracker).answer !== "no";
    });
  // A cas can see a valid value and still be impossible because of what it wrote. In that case, list no values.
  const asRead = operations.map((op) => (op.id === last.id ? asReadOf(op, seenBy(last)) : op));
  return last.f === "read" || orderInRealTime(asRead, space, tracker).answer === "no"
    ? possible
    : [];
}

/**
 * Finds the writes to show alongside the evidence. They wrote either a value seen in the evidence or a value that the
 * invalid operation could have seen instead.
 */
function writersAround(
  needed: readonly HistoryOperation[],
  possible: readonly unknown[],
  { operations, last, window }: Violation,
  model: AnyModel,
) {
  if (needed.length > MAX_LISTED) return { sources: null, tried: [] };
  const shown = new Map(needed.map((op) => [op.id, op]));
  const current = new Set([window!.anchor?.id, ...window!.operations.map((op) => op.id)]);
  for (const read of [...needed, ...possible.map((value) => asReadOf(last, value))]) {
    const writers = operations.filter(
      (op) =>
        op.id !== read.id && op.called < read.returned! && model.isSource?.(op, read) === true,
    );
    // To show that the invalid operation could have seen this value, prefer a write that may still take effect. That
    // can be an old write with an unknown outcome, even if newer writes of the value were overwritten.
    const pending = needed.includes(read)
      ? undefined
      : writers.findLast((op) => current.has(op.id) && op.outcome !== "fail");
    const latest = pending ?? writers.findLast((op) => op.outcome !== "fail") ?? writers.at(-1);
    // Also show the last write of this value that has an unknown outcome. It could have taken effect at any time, but
    // only once.
    const open =
      read.id === last.id && needed.includes(read) && needed.length > 2
        ? writers.findLast((op) => op.outcome === "unknown")
        : undefined;
    for (const op of [latest, open]) if (op) shown.set(op.id, op);
  }
  // Some results, such as a bank balance, don't come from one particular write. For those, show every update since the
  // proof's starting state.
  const changes = model.isSource
    ? []
    : window!.operations.filter((op) => op.outcome !== "fail" && !model.readsOnly(asDefinite(op)));
  if (changes.length > MAX_LISTED) return { sources: null, tried: [] };
  for (const op of changes) shown.set(op.id, op);
  const all = [...shown.values()];
  // Give examples of failed orders only if the object is a plain register, whose writes don't depend on the earlier
  // state.
  const tried =
    model.id === "register" && all.length <= MAX_LISTED
      ? triedOrders(
          all.filter((op) => op.outcome !== "fail").sort((a, b) => a.id - b.id),
          new StateSpace(model),
          precedes,
        )
      : [];
  return { sources: all.slice(needed.length).map((op) => op.id), tried };
}
