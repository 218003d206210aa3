import type { AnyModel } from "../models/model.ts";
import type { History } from "../operation.ts";
import type { Budget, Consistency, Verdict } from "../verdict.ts";

/** Checks histories against one consistency model. */
export interface Checker {
  readonly consistency: Consistency;
  /** Returns null if the consistency model applies to the history, otherwise a sentence explaining why it doesn't. */
  applies(history: History, model: AnyModel): string | null;
  /** Checks the history. Call this only if `applies` returned null. */
  check(history: History, model: AnyModel, budget: Budget): Verdict;
}
