/**
 * Linearizability (Herlihy & Wing 1990) of a whole history: each operation seems to happen at once at a moment between
 * its call and its return. Decided by searching for such an order (Wing & Gong 1993, with Lowe's memory of
 * configurations, 2017), a key at a time where keys are objects of their own (Herlihy & Wing, Theorem 1; Horn &
 * Kroening 2015). Keys take turns with growing budgets, so that a hard one does not hide a violation in another.
 */
import type { AnyModel } from "../../models/model.ts";
import { initialState, startingAs } from "../../models/starting.ts";
import { orderOfIncrements } from "../prechecks/counter.ts";
import { orderOfGrowingSet } from "../prechecks/set.ts";
import type { History, HistoryOperation } from "../../operation.ts";
import { objectsOf } from "../order/parts.ts";
import { BudgetTracker } from "../order/budget.ts";
import type { Found } from "../order/search.ts";
import { StateSpace } from "../order/space.ts";
import { outOfBudget } from "../../describe.ts";
import type { Budget, Verdict } from "../../verdict.ts";
import { orderInRealTime, upTo } from "./intervals.ts";
import { proofOf, type Violation } from "./proof.ts";
import { windowFrom, windowWithoutOrder } from "./window.ts";

/**
 * An order of all operations, by their ids, that keeps real time; null when there is none, or when it was not found
 * within the budget.
 */
export function orderOfAll(
  operations: readonly HistoryOperation[],
  model: AnyModel,
  tracker: BudgetTracker,
): readonly number[] | null {
  const witness: Point[] = [];
  for (const object of objectsOf(operations, model)) {
    const { answer, order } = orderOf(object, narrowed(model, object), tracker);
    if (answer !== "yes") return null;
    for (const point of pointsOf(order, operations)) witness.push(point);
  }
  return inOrder(witness);
}

/** The moment at which an operation happens, as a place of the history. */
interface Point {
  readonly id: number;
  readonly point: number;
}

/** A question about a prefix may cost so many states, beyond twice what the verdict has cost. */
const PREFIX = 20_000;
/** A key's first turn has so many states, and so many more for each operation; each further turn so many times more. */
const TURN = { states: 1_000, each: 20, growth: 8 };
/** A prefix of at most so many operations is proved as a whole. */
const SHORT = 7;
/** What counts as soon after a crash, in calls and returns. */
const GRACES = [32, 512];

export function checkLinearizable(history: History, kind: AnyModel, budget: Budget): Verdict {
  const tracker = new BudgetTracker(budget);
  const model = startingAs(kind, history);
  const witness: Point[] = [];
  const undecided = new Set(objectsOf(history.operations, model));
  let waiting = [...undecided];
  for (let factor = 1; waiting.length > 0; factor *= TURN.growth) {
    let violation: Violation | null = null;
    const again: typeof waiting = [];
    for (const object of waiting) {
      // What another object has after the first violation does not make a smaller prefix.
      const operations: readonly HistoryOperation[] = violation
        ? upTo(object, violation.last.returned!)
        : object;
      const own = narrowed(model, operations);
      const turn = tracker.atMost(factor * (TURN.states + TURN.each * operations.length));
      const found = orderOf(operations, own, turn);
      if (found.answer === "yes") {
        undecided.delete(object);
        for (const point of pointsOf(found.order, history.operations)) witness.push(point);
        continue;
      }
      violation =
        violationAt(found.stuckAt, operations, own, tracker) ??
        (found.answer === "no"
          ? smallestPrefix(operations, own, found.stuckAt, tracker)
          : (staleReadAfter(found.stuckAt, operations, own, tracker) ?? violation));
      // With states to spare it ran out of memory, and would again.
      if (turn.isEmpty()) again.push(object);
    }
    if (violation) return proofOf(violation, history, model, tracker);
    waiting = tracker.isEmpty() ? [] : again;
  }
  const [consistency, { explored }] = ["linearizable", tracker] as const;
  if (undecided.size === 0)
    return {
      consistency,
      explored,
      answer: "yes",
      witness: inOrder(witness),
      eli5: "",
      expert: "",
    };
  const keys = model.partition === "by key" ? [...undecided].flatMap(([op]) => op!.key ?? []) : [];
  return { consistency, explored, answer: "unknown", ...outOfBudget(!tracker.isEmpty(), keys) };
}

function narrowed(model: AnyModel, operations: readonly HistoryOperation[]): AnyModel {
  return model.narrowedTo ? { ...model, ...model.narrowedTo(operations) } : model;
}

function orderInOnePass(operations: readonly HistoryOperation[], model: AnyModel) {
  if (model.id === "counter")
    return orderOfIncrements(operations, Number(initialState(model, operations[0]?.key ?? null)));
  return model.id === "set" && !model.initialOf ? orderOfGrowingSet(operations) : null;
}

/** Each search has states of its own, which are let go when it ends. */
function orderOf(
  operations: readonly HistoryOperation[],
  model: AnyModel,
  tracker: BudgetTracker,
): Found {
  const order = orderInOnePass(operations, model);
  if (order) return { answer: "yes", order, stuckAt: -1 };
  // Where effects add up, crashed operations combine in too many ways. Most took effect soon or never: that is tried first.
  const addsUp = model.pruningHints?.makes === undefined;
  if (addsUp && operations.filter((op) => op.outcome === "unknown").length > SHORT)
    for (const grace of GRACES) {
      const soon = orderInRealTime(operations, new StateSpace(model), tracker.share(0.4), grace);
      if (soon.answer === "yes") return soon;
      if (soon.answer === "unknown") break;
    }
  return orderInRealTime(operations, new StateSpace(model), tracker);
}

/** Where a search is stuck, a few operations mostly show why, long before it has tried all orders of the earlier ones. */
function violationAt(
  place: number,
  all: readonly HistoryOperation[],
  model: AnyModel,
  tracker: BudgetTracker,
): Violation | null {
  const last = all.find((op) => op.returned === place);
  const operations = upTo(all, place);
  if (!last || operations.length <= SHORT) return null;
  const window = windowWithoutOrder(operations, last, model, tracker);
  return window && { operations, last, isFirst: true, window };
}

/**
 * A search never overwrites a value that a later read needs and nothing writes again. So it gets stuck at the write,
 * and the violation shows only at that read.
 */
function staleReadAfter(
  place: number,
  operations: readonly HistoryOperation[],
  model: AnyModel,
  tracker: BudgetTracker,
): Violation | null {
  const { needs, makes } = model.pruningHints ?? {};
  if (!needs || !makes) return null;
  const pending = operations.filter(
    (op) => op.outcome === "unknown" || (op.outcome === "ok" && op.returned! >= place),
  );
  const writable = new Set(pending.map(makes));
  const suspects = pending.filter(
    (op) => op.outcome === "ok" && needs(op) !== null && !writable.has(needs(op)),
  );
  const read = suspects.find((op) => op.called > place) ?? suspects.at(-1);
  const violation = read && violationAt(read.returned!, operations, model, tracker);
  if (!violation) return null;
  const before = upTo(operations, read.returned! - 1);
  const { answer } = orderOf(before, model, tracker.atMost(PREFIX + TURN.each * before.length));
  return { ...violation, isFirst: answer === "yes" };
}

/**
 * The moments at which the operations of one object happen, as places of the history: as early as their order allows.
 * Orders of several objects fall into one by them.
 */
function pointsOf(order: readonly number[], all: readonly HistoryOperation[]): Point[] {
  let point = -1;
  return order.map((id) => {
    point = Math.max(point, all[id]!.called);
    return { id, point };
  });
}

function inOrder(points: readonly Point[]): number[] {
  return [...points].sort((a, b) => a.point - b.point).map(({ id }) => id);
}

/**
 * The smallest part of the history, up to a return, that has no order. Every longer part has none either, so that
 * halving finds it; it is mostly the return at which the search got stuck.
 */
function smallestPrefix(
  operations: readonly HistoryOperation[],
  model: AnyModel,
  stuckAt: number,
  tracker: BudgetTracker,
): Violation {
  const returns = operations
    .filter((op) => op.outcome !== "unknown" && op.returned !== null)
    .sort((a, b) => a.returned! - b.returned!);
  let low = returns.findIndex((op) => op.returned! >= stuckAt);
  let high = returns.length - 1;
  let sure = true;
  const most = PREFIX + 2 * tracker.explored;
  for (let at = low; low < high; at = (low + high) >> 1) {
    const prefix = upTo(operations, returns[at]!.returned!);
    const { answer, stuckAt: place } = orderOf(prefix, model, tracker.atMost(most));
    const near =
      answer === "yes" || place === stuckAt ? null : violationAt(place, operations, model, tracker);
    if (near) return near;
    if (answer === "no") high = at;
    else low = at + 1;
    if (answer === "unknown") sure = false;
  }
  const last = returns[high]!;
  const prefix = upTo(operations, last.returned!);
  const window =
    prefix.length <= SHORT
      ? null
      : (windowWithoutOrder(prefix, last, model, tracker) ?? windowFrom(null, prefix, model));
  return { operations: prefix, last, isFirst: sure, window };
}
