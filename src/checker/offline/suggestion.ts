/**
 * Suggests different parse options when a history fails a check, since the violation may come from misinterpreting the
 * file.
 */
import { check } from "./check.ts";
import { withInitial } from "../formats/initial.ts";
import { overdraftBank } from "../models/bank.ts";
import type { AnyModel } from "../models/model.ts";
import { unorderedQueue } from "../models/unordered-queue.ts";
import {
  actionsOf,
  type MicroOperation,
  type History,
  type HistoryOperation,
} from "../operation.ts";
import type { ParseOptions } from "../parse-options.ts";
import { equal, isMap, canonicalString } from "../value.ts";
import type { Budget, Verdict } from "../verdict.ts";

export interface Suggestion {
  readonly reading: ParseOptions;
  /** Explains the suggestion and gives the answer from rechecking the history with these options. */
  readonly sentence: string;
}

const WITH_VALUES = ["register", "cas-register", "key-value", "transactions"];
const THEN = {
  yes: "the answer is yes",
  no: "another violation remains",
  unknown: "no violation was found within the budget",
};

export function suggestionFor(
  history: History,
  model: AnyModel,
  { answer, consistency, anomaly, evidence = [] }: Verdict,
  budget: Budget,
): Suggestion | null {
  if (answer !== "no") return null;
  if (
    model.id === "queue" &&
    check(history, { model: unorderedQueue, consistency, budget }).answer === "yes"
  )
    return {
      reading: { model: unorderedQueue.id },
      sentence: "Only the order is wrong. For an unordered queue, the answer is yes.",
    };
  if (anomaly === "negative balance")
    return {
      reading: { model: overdraftBank.id },
      sentence: `If the test allows negative balances, ${THEN[check(history, { model: overdraftBank, consistency, budget }).answer]}.`,
    };
  if (history.initially || !WITH_VALUES.includes(model.id)) return null;
  const first = firstValues(history);
  const isFirstRead = (id: number) =>
    accessesOf(history.operations[id]!).some(
      ([f, key, value]) => f === "r" && value !== null && equal(first.get(key), value),
    );
  if (!evidence.some(isFirstRead)) return null;
  const [one, ...others] = first.values();
  const isShared = first.has("") || (!isMap(one) && others.every((other) => equal(other, one)));
  const initial = JSON.stringify(isShared ? one : Object.fromEntries(first));
  const again = check(withInitial(history, model, initial), { model, consistency, budget });
  if (again.evidence?.some((id) => evidence.includes(id)) === true) return null;
  return {
    reading: { initial },
    sentence: `A value was read before any client wrote it. If that was the initial value, ${THEN[again.answer]}.`,
  };
}

/** Guesses each key's initial value: the first value that was read before anyone started to write it. */
function firstValues({ operations }: History): ReadonlyMap<string, unknown> {
  const first = new Map<string, unknown>();
  const writtenAt = new Map<string, number>();
  for (const op of operations.toReversed())
    for (const [f, key, value] of accessesOf(op)) {
      if (f === "append") return first;
      if (f === "w" && op.outcome !== "fail")
        writtenAt.set(canonicalString([key, value]), op.called);
    }
  // A value that a process reads after its own write doesn't indicate an initial value.
  const overwritten = new Set<string>();
  for (const op of operations)
    for (const [f, key, value] of op.outcome === "ok" ? accessesOf(op) : [])
      if (f === "w") overwritten.add(canonicalString([op.process, key]));
      else if (
        !overwritten.has(canonicalString([op.process, key])) &&
        !first.has(key) &&
        (writtenAt.get(canonicalString([key, value])) ?? Infinity) > op.returned!
      )
        first.set(key, value);
  return first;
}

function accessesOf(op: HistoryOperation): readonly MicroOperation[] {
  const { f, input, output = null } = op;
  const key = op.key ?? "";
  if (f === "txn") return actionsOf(op);
  if (f === "read" || f === "get") return [["r", key, output]];
  if (f !== "cas") return [[f === "append" ? f : "w", key, input]];
  const [expected, next] = input as readonly unknown[];
  return output === false
    ? []
    : [
        ["r", key, expected],
        ["w", key, next],
      ];
}
