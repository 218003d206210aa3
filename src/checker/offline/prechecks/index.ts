/**
 * Prechecks that find violations in a single pass over a history. They run on all keys before any search and need no
 * budget.
 */
import type { Checker } from "../checker.ts";
import type { AnyModel } from "../../models/model.ts";
import { initialState, startingAs } from "../../models/starting.ts";
import type { History } from "../../operation.ts";
import { objectsOf } from "../order/parts.ts";
import { negativeBalance, wrongBalances } from "./bank.ts";
import { outOfBounds } from "./counter.ts";
import { verdictOf, type Anomaly, type Precheck } from "./anomaly.ts";
import { lostInQueue, takenTooOften } from "./queue.ts";
import { lostPut, revisionGoesBack } from "./revisions.ts";
import { misorderedSet, missingElement, unexpectedElement } from "./set.ts";
import { textFromNowhere, valueFromNowhere } from "./thin-air.ts";

/**
 * The quick checks for each data type. `always` finds results that are impossible in any order of the operations.
 * `inRealTime` finds results that are impossible if the order must respect real time.
 */
const PRECHECKS: Readonly<
  Record<string, { readonly always?: Precheck; readonly inRealTime?: readonly Precheck[] }>
> = {
  register: { always: valueFromNowhere },
  "cas-register": { always: valueFromNowhere },
  "key-value": { always: textFromNowhere },
  queue: { always: takenTooOften, inRealTime: [lostInQueue] },
  "unordered-queue": { always: takenTooOften, inRealTime: [lostInQueue] },
  set: { always: unexpectedElement, inRealTime: [missingElement, misorderedSet] },
  counter: { inRealTime: [outOfBounds] },
  bank: { always: (...object) => wrongBalances(...object) ?? negativeBalance(...object) },
  "overdraft-bank": { always: wrongBalances },
  etcd: { always: lostPut, inRealTime: [revisionGoesBack] },
};

/** Runs the prechecks on every key and returns the earliest anomaly, or null if there is none. */
export function anomalyIn(history: History, kind: AnyModel, realTime: boolean): Anomaly | null {
  const { always, inRealTime = [] } = PRECHECKS[kind.id] ?? {};
  const model = startingAs(kind, history);
  let first: Anomaly | null = null;
  for (const operations of objectsOf(history.operations, model)) {
    const initial = initialState(model, operations[0]?.key ?? null);
    let anomaly = always?.(operations, initial) ?? null;
    if (realTime) for (const pass of inRealTime) anomaly ??= pass(operations, initial);
    if (anomaly && (!first || anomaly.offender.called < first.offender.called)) first = anomaly;
  }
  return first;
}

/** Creates a checker that runs the prechecks first and searches only if they find nothing. */
export function withPrechecks(
  consistency: "linearizable" | "sequential",
  search: Checker["check"],
): Checker {
  return {
    consistency,
    applies: () => null,
    check(history, model, budget) {
      const anomaly = anomalyIn(history, model, consistency === "linearizable");
      return anomaly ? verdictOf(anomaly, consistency) : search(history, model, budget);
    },
  };
}
