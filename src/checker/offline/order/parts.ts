import type { AnyModel } from "../../models/model.ts";
import type { HistoryOperation } from "../../operation.ts";

/** A history's operations, split into those that an order must include and those that it may include. */
export interface Parts {
  /** The operations that every valid order must include, in call order. */
  readonly certain: readonly HistoryOperation[];
  /** The operations with an unknown outcome, in call order. A valid order may include them to explain other results. */
  readonly optional: readonly HistoryOperation[];
}

/**
 * Splits operations into certain and optional ones. Failed operations are dropped unless the model treats the failure
 * as an observation. Reads with an unknown outcome are dropped too. Other operations with an unknown outcome are
 * optional: they may take effect at any time after their call, or never.
 */
export function partsOf(operations: readonly HistoryOperation[], model: AnyModel): Parts {
  const certain: HistoryOperation[] = [];
  const optional: HistoryOperation[] = [];
  for (const op of operations) {
    if (op.outcome === "ok" || (op.outcome === "fail" && model.failureIsObservation?.(op) === true))
      certain.push(op);
    else if (op.outcome === "unknown" && !model.readsOnly(op)) optional.push(op);
  }
  const mayMatter = optional.length > 0 ? model.pruningHints?.mayMatter?.(certain) : undefined;
  return { certain, optional: mayMatter ? optional.filter(mayMatter) : optional };
}

/** Returns a version of the operation with an unknown outcome and no output. */
export function withUnknownOutcome(op: HistoryOperation): HistoryOperation {
  if (op.outcome === "unknown" && op.output === undefined) return op;
  // Searches copy operations often, so omit the line numbers and times, which they don't need.
  const { id, process, f, key, input, called } = op;
  return {
    id,
    process,
    f,
    key,
    input,
    output: undefined,
    outcome: "unknown",
    called,
    returned: null,
  };
}

/** Splits a history into one list of operations per independently checked object. */
export function objectsOf(
  operations: readonly HistoryOperation[],
  model: AnyModel,
): Iterable<readonly HistoryOperation[]> {
  if (model.partition === "whole") return [operations];
  const byKey = new Map<string | null, HistoryOperation[]>();
  for (const op of operations) {
    const own = byKey.get(op.key);
    if (own) own.push(op);
    else byKey.set(op.key, [op]);
  }
  return byKey.values();
}
