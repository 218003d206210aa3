import type { Intervention } from "../sim/intervention.ts";
import { FAULT_BUDGETS, type FaultBudget } from "./fault-budget.ts";

/** Returns the fault budget entry that an intervention uses up, such as `crashes`, or null if it uses none. */
export function costOf(what: Intervention): keyof FaultBudget | null {
  switch (what.type) {
    case "crash":
      return "crashes";
    case "pause":
      return "pauses";
    case "cut":
      return "cuts";
    case "stall":
      return "link" in what ? "cuts" : "partitions";
    case "partition":
      return "partitions";
    case "drop":
      return "drops";
    case "duplicate":
      return "duplicates";
    case "delay":
    case "deliver":
      return "delays";
    case "drift":
      return "drifts";
    case "fire":
      return "fires";
    case "client":
      return "requests";
    case "traitor":
      return what.as === null ? null : "betrayals";
    default:
      return null;
  }
}

/** Returns the fault budget that remains after these interventions. */
export function remainingBudget(
  faultBudget: FaultBudget,
  steps: readonly { readonly what: Intervention }[],
): FaultBudget {
  const left: { -readonly [K in keyof FaultBudget]: FaultBudget[K] } = { ...faultBudget };
  for (const { what } of steps) {
    const kind = costOf(what);
    if (kind !== null) left[kind]--;
  }
  return left;
}

/** Returns whether these interventions fit within the fault budget. */
export function within(
  faultBudget: FaultBudget,
  steps: readonly { readonly what: Intervention }[],
): boolean {
  const left = remainingBudget(faultBudget, steps);
  return FAULT_BUDGETS.every((kind) => left[kind] >= 0);
}
