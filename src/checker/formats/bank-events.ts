import { isMap } from "../value.ts";
import type { HistoryEvent } from "./events.ts";

/** So many balances are filled in at most: a file comes from strangers. */
const MAX_BALANCES = 5_000_000;

/**
 * A read of Jepsen's bank covers all accounts, so one that it leaves out adds 0 to the total.
 * Returns the events with those zeros; null when none is missing or this is no bank.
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
