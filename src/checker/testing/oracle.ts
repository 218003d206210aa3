import type { AnyModel } from "../models/model.ts";
import type { HistoryOperation } from "../operation.ts";

/**
 * Whether operations have an order, written straight from the definition: every order of everything that happened and
 * of any of what may have happened is tried. For a handful of operations.
 *
 * @param keeps what an order must keep: each process's own order, and for `real time` also that what returned before
 *   another was called comes before it. An operation of unknown outcome has no end that anything could come after.
 */
export function bruteForce(
  operations: readonly HistoryOperation[],
  model: AnyModel,
  keeps: "real time" | "programs",
): boolean {
  const happened = operations.filter(
    (op) => op.outcome !== "fail" || model.failureTells?.(op) === true,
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
      // Objects of their own by key, or one object.
      const object = model.partition === "by key" ? (op.key ?? "") : "";
      const state: unknown = states.has(object) ? states.get(object) : model.initial;
      return model
        .step(state, op)
        .some((next: unknown) => explains(new Map(states).set(object, next), rest));
    });
  };
  return explains(new Map(), happened);
}

/** Whether an order that was given as a witness is one. */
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
  const placed = new Map(order.map((id, place) => [id, place]));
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
