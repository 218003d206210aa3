import { transferOf, type Accounts } from "../../models/bank.ts";
import type { HistoryOperation } from "../../operation.ts";
import { nameOf, describeHistoryOperation } from "../../describe.ts";
import { completed, type Precheck } from "./anomaly.ts";

type Balances = Readonly<Record<string, number>>;

const totalOf = (balances: Balances) =>
  Object.values(balances).reduce((sum, balance) => sum + balance, 0);

/** Checks the invariants of Jepsen's bank test: every balance is a number, and transfers preserve the total. */
export const wrongBalances: Precheck = (operations, initial) => {
  const reads = completed(operations, "read");
  const start = Object.fromEntries(
    Object.entries(initial as Accounts).flatMap(([name, { held }]) =>
      held === null ? [] : [[name, held]],
    ),
  );
  const accounts = new Set([
    ...Object.keys(start),
    ...reads.flatMap((op) => Object.keys(op.output as Balances)),
  ]);
  let isClosed = true;
  for (const { f, input, outcome } of operations) {
    if (outcome === "fail") continue;
    if (f === "transfer") accounts.add(transferOf(input).from).add(transferOf(input).to);
    if (f === "deposit" || f === "withdraw") isClosed = false;
  }
  const hasTotal = (balances: Balances) =>
    isClosed && Object.values(balances).filter(Number.isInteger).length === accounts.size;
  let total = hasTotal(start) ? totalOf(start) : null;
  let before: HistoryOperation | null = null;
  for (const offender of reads) {
    const balances = offender.output as Balances;
    if (hasTotal(balances)) {
      const now = totalOf(balances);
      if (total !== null && now !== total)
        return {
          anomaly: "wrong total",
          offender,
          others: before ? [before] : [],
          message: `The total ${now < total ? "fell" : "rose"} from ${total} to ${now}: ${before ? `${describeHistoryOperation(before)}, then ` : ""}${describeHistoryOperation(offender)}. A transfer never changes the total.`,
        };
      [total, before] = [now, offender];
    }
    const missing = Object.keys(balances).find((name) => typeof balances[name] !== "number");
    if (missing !== undefined)
      return {
        anomaly: "nil balance",
        offender,
        others: [],
        message: `${nameOf(offender.process)} found no balance in account ${missing}.`,
      };
  }
  return null;
};

export const negativeBalance: Precheck = (operations) => {
  for (const offender of completed(operations, "read")) {
    const overdrawn = Object.entries(offender.output as Balances).find(
      ([, balance]) => balance < 0,
    );
    if (overdrawn)
      return {
        anomaly: "negative balance",
        offender,
        others: [],
        message: `${nameOf(offender.process)} read ${overdrawn[1]} in account ${overdrawn[0]}, but no account may go below zero.`,
      };
  }
  return null;
};
