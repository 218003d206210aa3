/** The aggregate: a bank account whose state is a fold over its events. */
import type { NodeId, Operation } from "#sdk";

/** Money was deposited or withdrawn. The event names the command that caused it. */
export interface AccountEvent {
  /** The event's position in the log, starting at 1. */
  readonly version: number;
  /** Negative for a withdrawal. */
  readonly amount: number;
  readonly client: NodeId;
  readonly op: number;
}

/** The state after the events up to `version`. */
export interface Account {
  readonly version: number;
  readonly balance: number;
  /** Each client's latest command that has become an event. */
  readonly done: Readonly<Record<NodeId, number>>;
}

export const NEW_ACCOUNT: Account = { version: 0, balance: 0, done: {} };

export function apply({ balance, done }: Account, event: AccountEvent): Account {
  const { version, amount, client, op } = event;
  return { version, balance: balance + amount, done: { ...done, [client]: op } };
}

export const balanceOf = (events: readonly AccountEvent[]): number =>
  events.reduce((sum, { amount }) => sum + amount, 0);

/** Returns what a command adds to the balance, or null if its amount isn't a whole number from 1 to 9999. */
export function amountOf({ f, key = "" }: Operation): number | null {
  if (!/^[1-9]\d{0,3}$/.test(key)) return null;
  return f === "withdraw" ? -Number(key) : Number(key);
}

/** Formats a balance, such as `−40`. */
export const formatMoney = (amount: number): string => String(amount).replace("-", "−");
/** Formats a change with its sign, such as `+20` or `−60`. */
export const formatAmount = (amount: number): string =>
  (amount > 0 ? "+" : "") + formatMoney(amount);

export const isSameCommand = (a: Omit<AccountEvent, "version" | "amount">, b: typeof a): boolean =>
  a.client === b.client && a.op === b.op;

/** Returns the value whose color marks an event: one for deposits, and another for withdrawals. */
export const inkOf = ({ amount }: Pick<AccountEvent, "amount">): string => (amount < 0 ? "1" : "5");
