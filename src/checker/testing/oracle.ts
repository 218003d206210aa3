import type { AnyModel } from "../models/model.ts";
import type { HistoryOperation } from "../operation.ts";

/**
 * Decides by brute force whether the operations have a valid order. Tries every order of the completed operations with
 * every subset of the unknown ones, so it is practical only for a handful of operations.
 *
 * @param keeps The constraint on the order: program order (`programs`), or `real time`, in which an operation that
 *   returned before another was called must precede it. An operation with an unknown outcome never has to precede
 *   another.
 */
export function bruteForce(
  operations: readonly HistoryOperation[],
  model: AnyModel,
  keeps: "real time" | "programs",
): boolean {
  const happened = operations.filter(
    (op) => op.outcome !== "fail" || model.failureIsObservation?.(op) === true,
  );
  const mustPrecede = (a: HistoryOperation, b: HistoryOperation): boolean =>
    a.outcome !== "unknown" &&
    (keeps === "real time"
      ? a.returned !== null && a.returned < b.called
      : a.process === b.process && a.called < b.called);
  const explains = (
    states: ReadonlyMap<string, unknown>,
    left: readonly HistoryOperation[],
  ): boolean => {
    if (left.every((op) => op.outcome === "unknown")) return true;
    return left.some((op) => {
      const rest = left.filter((other) => other !== op);
      if (rest.some((other) => mustPrecede(other, op))) return false;
      // Track one object per key, or a single object for all keys.
      const object = model.partition === "by key" ? (op.key ?? "") : "";
      const state: unknown = states.has(object) ? states.get(object) : model.initial;
      return model
        .step(state, op)
        .some((next: unknown) => explains(new Map(states).set(object, next), rest));
    });
  };
  return explains(new Map(), happened);
}

/**
 * Returns true if `order` proves the history consistent: it includes every successful operation, explains every result,
 * and respects real time (or program order, if `realTime` is false).
 */
export function isWitness(
  operations: readonly HistoryOperation[],
  order: readonly number[],
  model: AnyModel,
  realTime: boolean,
): boolean {
  const states = new Map<string, unknown[]>();
  for (const id of order) {
    const op = operations[id]!;
    const object = model.partition === "by key" ? (op.key ?? "") : "";
    const before = states.get(object) ?? [model.initial];
    const after = before.flatMap((state) => model.step(state, op) as unknown[]);
    if (after.length === 0) return false;
    states.set(object, after);
  }
  const placed = new Map(order.map((id, position) => [id, position]));
  if (placed.size !== order.length) return false;
  return operations.every((a) => {
    if (a.outcome === "ok" && !placed.has(a.id)) return false;
    if (a.outcome === "unknown" || !placed.has(a.id)) return true;
    return operations.every((b) => {
      const precedes = realTime
        ? a.returned !== null && a.returned < b.called
        : a.process === b.process && a.called < b.called;
      return !precedes || !placed.has(b.id) || placed.get(a.id)! < placed.get(b.id)!;
    });
  });
}
