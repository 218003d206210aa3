import type { AnyModel } from "../../models/model.ts";
import type { HistoryOperation } from "../../operation.ts";

/** What a history obliges an order to hold, and what it allows. */
export interface Parts {
  /** Must be placed; in the order of calls. */
  readonly certain: readonly HistoryOperation[];
  /** May be placed, and may then explain something; in the order of calls. */
  readonly optional: readonly HistoryOperation[];
}

/**
 * Sorts operations: failed ones never happened, unless the model hears something in their failure; looks of unknown
 * outcome say nothing; other operations of unknown outcome may happen at any time after their call, or never.
 */
export function partsOf(operations: readonly HistoryOperation[], model: AnyModel): Parts {
  const certain: HistoryOperation[] = [];
  const optional: HistoryOperation[] = [];
  for (const op of operations) {
    if (op.outcome === "ok" || (op.outcome === "fail" && model.failureTells?.(op) === true))
      certain.push(op);
    else if (op.outcome === "unknown" && !model.readsOnly(op)) optional.push(op);
  }
  const mayMatter = optional.length > 0 ? model.pruningHints?.mayMatter?.(certain) : undefined;
  return { certain, optional: mayMatter ? optional.filter(mayMatter) : optional };
}

/** The operation as it would be if nobody had heard how it ended. */
export function unheard(op: HistoryOperation): HistoryOperation {
  if (op.outcome === "unknown" && op.output === undefined) return op;
  // Searches copy operations often, and need neither their lines nor their times.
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

/** The histories of the objects that are judged by themselves. */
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
