import { initialState } from "../../models/starting.ts";
import type { HistoryOperation } from "../../operation.ts";
import { partsOf, unheard } from "./parts.ts";
import type { BudgetTracker } from "./budget.ts";
import { findOrder } from "./search.ts";
import type { StateSpace } from "./space.ts";

/** What shows a person that operations have no order. */
export interface DeadEnds {
  /**
   * Other operations that the culprits' answers come from: the enqueue of what was dequeued. When they ended does not
   * matter. Null when there are too many to look at, or the budget did not suffice to find them.
   */
  readonly sources: readonly number[] | null;
  /**
   * Orders of culprits and sources as one would try them by hand, the longest first. After each, none of those that are
   * left can come next.
   */
  readonly tried: readonly (readonly number[])[];
}

/** So many orders are kept for a picture. */
const WANTED = 4;
/** More operations than this make no picture that anybody reads. */
const MAX_OPERATIONS = 12;
/** Sources are looked for with so many states at most, and so many for each question. */
const STATES = 50_000;
const QUESTION = 5_000;
/** Steps of trying by hand: it is for a picture, not for a proof. */
const STEPS = 20_000;

/**
 * @param culprits operations that have no order, whatever the others did.
 * @param all the history that they come from. @param precedes whether one operation must come before another.
 */
export function deadEndsOf(
  evidence: readonly HistoryOperation[],
  all: readonly HistoryOperation[],
  space: StateSpace,
  tracker: BudgetTracker,
  precedes: (a: HistoryOperation, b: HistoryOperation) => boolean,
): DeadEnds {
  const nothing: DeadEnds = { sources: null, tried: [] };
  if (evidence.length > MAX_OPERATIONS) return nothing;
  const { certain } = partsOf(evidence, space.model);
  const own = new Set(evidence.map((op) => op.id));
  const keys = new Set(evidence.map((op) => op.key));
  const isNear = (op: HistoryOperation) => space.model.partition === "whole" || keys.has(op.key);
  const others = all
    .filter((op) => !own.has(op.id) && op.outcome !== "fail" && isNear(op))
    .map(unheard);
  const sources = sourcesOf(certain, others, space, tracker.atMost(STATES));
  if (sources === null || evidence.length + sources.length > MAX_OPERATIONS) return nothing;
  const shown = [...certain, ...sources].sort((a, b) => a.called - b.called);
  return { sources: sources.map((op) => op.id), tried: triedOrders(shown, space, precedes) };
}

/** The fewest others found that explain as many of the answers as can be explained when time does not matter. */
function sourcesOf(
  certain: readonly HistoryOperation[],
  others: readonly HistoryOperation[],
  space: StateSpace,
  tracker: BudgetTracker,
): readonly HistoryOperation[] | null {
  const found = explain(certain, others, space, tracker);
  const explained = found ? certain : explainable(certain, others, space, tracker);
  const rest = certain.filter((op) => !explained.includes(op)).map(unheard);
  let sources = found ?? explain(explained, [...others, ...rest], space, tracker) ?? [];
  sources = sources.filter((op) => !rest.includes(op));
  if (sources.length > 4 * MAX_OPERATIONS) return null;
  for (const source of sources) {
    const fewer: readonly HistoryOperation[] = sources.filter((other) => other !== source);
    if (explain(explained, [...fewer, ...rest], space, tracker) !== null) sources = fewer;
  }
  return tracker.isEmpty() ? null : sources;
}

/** As many of the operations as have an order, when not all of them do even if time does not matter. */
function explainable(
  certain: readonly HistoryOperation[],
  others: readonly HistoryOperation[],
  space: StateSpace,
  tracker: BudgetTracker,
): readonly HistoryOperation[] {
  let explained: readonly HistoryOperation[] = [];
  for (const op of certain) {
    const more = [...explained, op];
    const rest = certain.filter((operation) => !more.includes(operation)).map(unheard);
    if (explain(more, [...others, ...rest], space, tracker) !== null) explained = more;
  }
  return explained;
}

/** Those of the others that an order of the operations needs, when time does not matter; null when none is found. */
function explain(
  certain: readonly HistoryOperation[],
  others: readonly HistoryOperation[],
  space: StateSpace,
  tracker: BudgetTracker,
): readonly HistoryOperation[] | null {
  if (certain.length === 0) return [];
  const { optional } = partsOf([...certain, ...others], space.model);
  const problem = {
    space,
    chains: certain.map((op) => [op]),
    optional: optional.map((op) => ({ op, chain: 0, after: 0 })),
    realTime: false,
  };
  const { answer, order } = findOrder(problem, tracker.atMost(QUESTION));
  return answer === "yes" ? others.filter((op) => order.includes(op.id)) : null;
}

/** Orders as one would try them by hand, each until it is stuck; the longest first. */
export function triedOrders(
  operations: readonly HistoryOperation[],
  { model }: StateSpace,
  precedes: (a: HistoryOperation, b: HistoryOperation) => boolean,
): readonly (readonly number[])[] {
  const tried: number[][] = [];
  const path: HistoryOperation[] = [];
  const states = new Map<string | null, unknown>();
  let steps = 0;

  const keep = (): void => {
    if (path.length === 0) return;
    tried.push(path.map((op) => op.id));
    tried.sort((a, b) => b.length - a.length);
    tried.length = Math.min(tried.length, WANTED);
  };

  const goOn = (): void => {
    let stuck = true;
    for (const op of operations) {
      if (path.includes(op)) continue;
      const waits = operations.some(
        (other) => other !== op && !path.includes(other) && precedes(other, op),
      );
      if (waits) continue;
      const object = model.partition === "by key" ? op.key : null;
      const before = states.has(object) ? states.get(object) : initialState(model, object);
      for (const after of model.step(before, op)) {
        if (++steps > STEPS) return;
        stuck = false;
        states.set(object, after);
        path.push(op);
        goOn();
        path.pop();
        states.set(object, before);
      }
    }
    if (stuck) keep();
  };
  goOn();
  return tried;
}
