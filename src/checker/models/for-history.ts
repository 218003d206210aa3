import { listOf } from "../../sim/text/plural.ts";
import { nearest } from "../../sim/suggest.ts";
import { HistoryError } from "../history-error.ts";
import type { History, HistoryOperation } from "../operation.ts";
import { isMap } from "../value.ts";
import { MODELS } from "./index.ts";
import type { AnyModel } from "./model.ts";

/**
 * Detects the model for a history, and returns it with a sentence that explains the choice.
 *
 * @throws HistoryError if no model supports all of the history's functions.
 */
export function modelFor(history: History): { readonly model: AnyModel; readonly note: string } {
  const all = allIn(history);
  const functions = functionsOf(all);
  const model = detectModel(history);
  if (!model) {
    const [best] = [...MODELS].sort((a, b) => knownTo(b, functions) - knownTo(a, functions));
    const op = all.find(({ f }) => !best!.functions.includes(f))!;
    const others = listOf(functions.filter((f) => f !== op.f));
    const known = MODELS.flatMap((other) => [...other.functions]);
    const near = known.includes(op.f) ? null : nearest(op.f, known, 1);
    const why =
      others === ""
        ? `no model supports the function “${op.f}”`
        : `no model supports the function “${op.f}” together with ${others}`;
    const instead =
      near === null
        ? `the models are ${listOf(MODELS.map(({ id }) => id))}`
        : `did you mean “${near}”?`;
    throw new HistoryError(op.line ?? 0, `${why}; ${instead}`);
  }
  return { model, note: noteOf(model, functions) };
}

function allIn({ initially = [], operations }: History): readonly HistoryOperation[] {
  return [...initially, ...operations];
}

function functionsOf(all: readonly HistoryOperation[]): readonly string[] {
  return [...new Set(all.map((op) => op.f))];
}

/** Returns the model that matches a history, or null if none supports all of its functions. */
export function detectModel(history: History): AnyModel | null {
  const functions = functionsOf(allIn(history));
  const able = MODELS.filter((model) => functions.every((f) => model.functions.includes(f)));
  return (
    able.find(({ id }) => id === history.model) ??
    // Sets and counters both have “add” and “read”, so tell them apart by what the reads return.
    (looksLikeSet(history.operations) ? able.find(({ id }) => id === "set") : undefined) ??
    (looksLikeBank(history.operations) ? able.find(({ id }) => id === "bank") : undefined) ??
    able[0] ??
    null
  );
}

function noteOf({ id }: AnyModel, functions: readonly string[]): string {
  if (functions.length === 0) return "The history is empty.";
  if (
    id === "transactions" ||
    id === "etcd" ||
    id === "versioned-key-value" ||
    (id !== "register" && functions.join() === "read")
  )
    return `Detected “${id}” from the shape of its values.`;
  return functions.length === 1
    ? `Detected “${id}” because its function is ${functions[0]}.`
    : `Detected “${id}” because its functions are ${listOf(functions)}.`;
}

/**
 * Validates every operation in a history against a model.
 *
 * @throws HistoryError for the first operation that the model doesn't support.
 */
export function validateHistory(history: History, model: AnyModel): void {
  validateFunctions(history, model);
  for (const op of allIn(history)) {
    const error = model.validate?.(op) ?? null;
    if (error !== null) throw new HistoryError(op.line ?? 0, error);
  }
}

/** @throws HistoryError for the first operation whose function the model doesn't have. */
export function validateFunctions(history: History, model: AnyModel): void {
  const op = allIn(history).find(({ f }) => !model.functions.includes(f));
  if (op)
    throw new HistoryError(
      op.line ?? 0,
      `a ${model.id} has no function “${op.f}”; it has ${listOf(model.functions)}`,
    );
}

function knownTo(model: AnyModel, functions: readonly string[]): number {
  return functions.filter((f) => model.functions.includes(f)).length;
}

function looksLikeSet(operations: readonly HistoryOperation[]): boolean {
  return operations.some(({ f, output }) => f === "read" && Array.isArray(output));
}

function looksLikeBank(operations: readonly HistoryOperation[]): boolean {
  return operations.some(
    ({ f, output }) =>
      f === "read" &&
      isMap(output) &&
      Object.values(output).every((item) => typeof item === "number"),
  );
}
