import { HistoryError } from "../history-error.ts";
import type { History, HistoryOperation } from "../operation.ts";
import type { AnyModel } from "./model.ts";

/**
 * Returns a copy of the model whose initial state reflects the history's `initially` operations.
 *
 * @throws HistoryError if those operations don't lead to exactly one state.
 */
export function startingAs(kind: AnyModel, { initially = [] }: History): AnyModel {
  if (initially.length === 0) return kind;
  const model = kind.pruningHints?.assumesEmpty === true ? { ...kind, pruningHints: {} } : kind;
  if (model.partition === "whole")
    return { ...model, initial: initially.reduce(stepOf(model), model.initial) };
  const states = new Map<string, unknown>();
  const initialOf = (key: string | null): unknown =>
    states.has(key ?? "") ? states.get(key ?? "") : model.initial;
  for (const op of initially) states.set(op.key ?? "", stepOf(model)(initialOf(op.key), op));
  return { ...model, initialOf };
}

/** Returns the initial state of a key. */
export function initialState(model: AnyModel, key: string | null): unknown {
  return model.initialOf ? model.initialOf(key) : model.initial;
}

const stepOf =
  (model: AnyModel) =>
  (state: unknown, op: HistoryOperation): unknown => {
    const [next, ...others] = model.step(state, op);
    if (next === undefined || others.length > 0)
      throw new HistoryError(op.line ?? 0, `a ${model.id} cannot begin with this ${op.f}`);
    return next;
  };
