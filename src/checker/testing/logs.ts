/** Histories for tests, written as briefly as Jepsen's `history.txt` allows. */
import { check } from "../offline/check.ts";
import { readHistory } from "../formats/read-history.ts";
import { fitModel } from "../models/for-history.ts";
import type { ParseOptions } from "../parse-options.ts";
import { suggestionFor } from "../offline/suggestion.ts";
import { DEFAULT_BUDGET, type Consistency } from "../verdict.ts";

/** Operations one after another, each as `process function value`. Calls carry the answers too, as Knossos writes them. */
export function inTurn(...operations: readonly string[]): string {
  return operations
    .map((op) => `${op.replace(" ", " :invoke :")}\n${op.replace(" ", " :ok :")}\n`)
    .join("");
}

/** Reads and judges a text, as `check` does. */
export function checked(
  text: string,
  options: ParseOptions & { readonly consistency?: Consistency } = {},
) {
  const { history, model } = readHistory(text, options);
  fitModel(history, model);
  const verdict = check(history, { ...options, model });
  return {
    ...verdict,
    model: model.id,
    suggestion: suggestionFor(history, model, verdict, DEFAULT_BUDGET),
  };
}
