import { isMap } from "../value.ts";
import type { HistoryEvent } from "./events.ts";

/** The maximum number of balances to fill in. Input files are untrusted, so the work must be bounded. */
const MAX_BALANCES = 5_000_000;

/**
 * Fills in a balance of 0 for each account that a read omits. A read in Jepsen's bank test covers all accounts, so a
 * missing one adds 0 to the total. Returns null if nothing is missing or the history is not a bank history.
 */
export function withMissingAccounts(
  events: readonly HistoryEvent[],
): readonly HistoryEvent[] | null {
  if (!events.some(({ f }) => f === "transfer")) return null;
  const reads = events.map(balancesIn).filter((read) => read !== null);
  const accounts = [...new Set(reads.flatMap((read) => Object.keys(read)))];
  if (
    reads.length * accounts.length > MAX_BALANCES ||
    reads.every((read) => Object.keys(read).length === accounts.length)
  )
    return null;
  const zeros = Object.fromEntries(accounts.map((account) => [account, 0]));
  return events.map((event) => {
    const balances = balancesIn(event);
    return balances ? { ...event, value: { ...zeros, ...balances } } : event;
  });
}

function balancesIn({ type, f, value }: HistoryEvent) {
  return type === "ok" && f === "read" && isMap(value) ? value : null;
}
