/**
 * Checks sequential consistency (Lamport 1979) of a complete history: a single order of all operations must explain
 * every result and respect each process's program order. Real time doesn't matter. The property isn't local: two keys
 * can each be consistent but not together, so the history can't be accepted one key at a time.
 *
 * An operation with an unknown outcome may take effect at any time after its process's earlier operations, or never,
 * because it may still be in flight when the process moves on.
 */
import type { AnyModel } from "../../models/model.ts";
import { startingAs } from "../../models/starting.ts";
import { evidenceOf } from "../order/witness.ts";
import { BudgetTracker } from "../order/budget.ts";
import { StateSpace } from "../order/space.ts";
import { findOrder, type Found } from "../order/search.ts";
import type { History, HistoryOperation } from "../../operation.ts";
import { deadEndsOf } from "../order/dead-ends.ts";
import { describeSequentialViolation, outOfBudget } from "../../describe.ts";
import type { Budget, Verdict } from "../../verdict.ts";
import { objectsOf, partsOf } from "../order/parts.ts";
import { orderOfAll } from "../linearizable/check.ts";
import { allKeys } from "./all-keys.ts";

/** The fraction of the remaining budget to spend on each quick check that might make the full search unnecessary. */
const SHORTCUT = 0.1;

export function checkSequential(history: History, kind: AnyModel, budget: Budget): Verdict {
  const model = startingAs(kind, history);
  const tracker = new BudgetTracker(budget);
  const { operations } = history;
  // A linearization also respects program order, and it is usually faster to find.
  const strict = orderOfAll(operations, model, tracker.share(SHORTCUT));
  if (strict !== null) return accepted(strict, tracker);
  // If a single key has no valid order, neither does the whole history.
  for (const own of objectsOf(operations, model)) {
    if (own.length === operations.length) break;
    const space = new StateSpace(model);
    if (orderInPrograms(own, space, tracker.share(SHORTCUT)).answer === "no")
      return rejected(own, history, space, tracker);
  }
  const space = new StateSpace(allKeys(model));
  const found = orderInPrograms(operations, space, tracker);
  if (found.answer === "yes") return accepted(found.order, tracker);
  if (found.answer === "no") return rejected(operations, history, space, tracker);
  return {
    consistency: "sequential",
    answer: "unknown",
    ...outOfBudget(!tracker.isExhausted()),
    explored: tracker.explored,
  };
}

function accepted(witness: readonly number[], { explored }: BudgetTracker): Verdict {
  return { consistency: "sequential", answer: "yes", witness, eli5: "", expert: "", explored };
}

function rejected(
  operations: readonly HistoryOperation[],
  history: History,
  space: StateSpace,
  tracker: BudgetTracker,
): Verdict {
  const evidence = evidenceOf(
    operations,
    new Set(),
    tracker,
    (some, share) => orderInPrograms(some, space, share).answer === "no",
  );
  const alone = evidence.map((id) => history.operations[id]!);
  const { sources, tried } = deadEndsOf(
    alone,
    history.operations,
    space,
    tracker,
    (a, b) => a.outcome !== "unknown" && a.process === b.process && a.id < b.id,
  );
  return {
    consistency: "sequential",
    answer: "no",
    evidence: [...evidence, ...(sources ?? [])].sort((a, b) => a - b),
    ...(sources === null ? {} : { sources }),
    tried,
    ...describeSequentialViolation(history, alone, sources),
    explored: tracker.explored,
  };
}

function orderInPrograms(
  operations: readonly HistoryOperation[],
  space: StateSpace,
  tracker: BudgetTracker,
): Found {
  const { certain, optional } = partsOf(operations, space.model);
  const programs = new Map<string, { chain: number; ops: HistoryOperation[] }>();
  const programOf = (process: string) => {
    let program = programs.get(process);
    if (!program) programs.set(process, (program = { chain: programs.size, ops: [] }));
    return program;
  };
  let next = 0;
  const placeUntil = (called: number) => {
    for (; next < certain.length && certain[next]!.called < called; next++)
      programOf(certain[next]!.process).ops.push(certain[next]!);
  };
  // Each optional operation must follow the required operations that its process called earlier, so count those. Both
  // lists are in call order, so one pass is enough.
  const placed = optional.map((op) => {
    placeUntil(op.called);
    const { chain, ops } = programOf(op.process);
    return { op, chain, after: ops.length };
  });
  placeUntil(Infinity);
  const chains = [...programs.values()].map(({ ops }) => ops);
  return findOrder({ space, chains, optional: placed, realTime: false }, tracker);
}
