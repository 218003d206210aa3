/**
 * Checks isolation levels for a bank. A transfer writes every account that it reads, so write skew is impossible. Under
 * snapshot isolation, transfers therefore appear to run serially and each read sees a prefix of them. The levels differ
 * only in what that order must respect: real time, session order, or nothing.
 */
import { checkLinearizable, orderOfAll } from "../linearizable/check.ts";
import type { AnyModel } from "../../models/model.ts";
import { startingAs } from "../../models/starting.ts";
import { verdictOf } from "../prechecks/anomaly.ts";
import { anomalyIn } from "../prechecks/index.ts";
import type { History } from "../../operation.ts";
import { BudgetTracker } from "../order/budget.ts";
import { checkSequential } from "../sequential/check.ts";
import type { Budget, Consistency, Verdict } from "../../verdict.ts";

/**
 * Before searching all orders, the checker assumes that reads are only slightly stale. These are the staleness limits
 * it tries, counted in calls and returns.
 */
const AGES = [0, 32, 512];
/** The number of search states allowed per operation when trying each limit in `AGES`. */
const STATES_PER_OPERATION = 100;

export function checkBank(
  history: History,
  bank: AnyModel,
  consistency: Consistency,
  budget: Budget,
): Verdict {
  const anomaly = anomalyIn(history, bank, false);
  if (anomaly) return verdictOf(anomaly, consistency);
  const verdict =
    consistency === "strict-serializable"
      ? checkLinearizable(history, bank, budget)
      : consistency === "strong-session-snapshot-isolation"
        ? checkSequential(history, bank, budget)
        : inAnyOrder(history, bank, budget);
  if (verdict.answer !== "unknown") return { ...verdict, consistency };
  const known = `No wrong total ${bank.id === "bank" ? "and no negative balance " : ""}was found.`;
  return {
    ...verdict,
    consistency,
    eli5: `${known} ${verdict.eli5}`,
    expert: `${known} ${verdict.expert}`,
  };
}

function inAnyOrder(
  history: History,
  bank: AnyModel,
  budget: Budget,
): Omit<Verdict, "consistency"> {
  const { operations } = history;
  const tracker = new BudgetTracker(budget);
  for (const age of AGES) {
    const earlier = operations.map((op) =>
      bank.readsOnly(op) ? { ...op, called: op.called - age - 0.5 } : op,
    );
    const witness = orderOfAll(
      earlier,
      startingAs(bank, history),
      tracker.atMost(STATES_PER_OPERATION * operations.length),
    );
    if (witness)
      return { answer: "yes", witness, eli5: "", expert: "", explored: tracker.explored };
  }
  const unrelated = operations.map((op) => ({ ...op, process: String(op.id) }));
  const verdict = checkSequential({ ...history, operations: unrelated }, bank, {
    ...budget,
    states: budget.states - tracker.explored,
  });
  const message =
    "No order of the transfers, regardless of timing, gives the balances that these operations need.";
  return {
    ...verdict,
    explored: verdict.explored + tracker.explored,
    ...(verdict.answer === "no" && { eli5: message, expert: message }),
  };
}
