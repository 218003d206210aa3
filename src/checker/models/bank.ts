import type { HistoryOperation } from "../operation.ts";
import type { Model } from "./model.ts";

/**
 * The state of one account. `held` is the balance, which is null until the first read reveals it. Until then, `moved`
 * is the net amount transferred in, and `least` is the lowest value that `moved` has reached.
 */
interface Account {
  readonly held: number | null;
  readonly moved: number;
  readonly least: number;
}

export type Accounts = Readonly<Record<string, Account>>;

const FRESH: Account = { held: null, moved: 0, least: 0 };

/** Models bank accounts with transfers and no overdrafts. */
export const bank: Model<Accounts> = {
  id: "bank",
  title: "Bank accounts",
  help: "transfer {from, to, amount}, deposit and withdraw on an account (the key), balance (one account), and read (all accounts); no account goes below zero.",
  functions: ["transfer", "deposit", "withdraw", "balance", "read"],
  initial: {},
  partition: "whole",
  step: (state, op) => step(state, op, 0),
  fingerprint: (state) =>
    Object.keys(state)
      .sort()
      .map((name) => {
        const { held, moved: sum, least } = state[name]!;
        return `${name.length}:${name}=${held ?? `${sum}/${least}`}`;
      })
      .join(),
  stateAfter: (op) => (op.f === "read" ? step({}, op, -Infinity)[0] : undefined),
  readsOnly: (op) => op.f === "read" || op.f === "balance",
  validate(op) {
    if (op.f === "transfer" && !isTransfer(op.input))
      return "a transfer takes {:from a, :to b, :amount n}";
    if ((op.f === "deposit" || op.f === "withdraw") && typeof op.input !== "number")
      return `a ${op.f} takes a number`;
    if (op.outcome !== "ok") return null;
    if (op.f === "balance" && typeof op.output !== "number") return "a balance must be a number";
    if (op.f === "read" && !isBalances(op.output))
      return "a bank read must return a map of accounts to balances";
    return null;
  },
};

/** Models bank accounts that allow overdrafts, like Jepsen's bank test with `:negative-balances? true`. */
export const overdraftBank: Model<Accounts> = {
  ...bank,
  id: "overdraft-bank",
  title: "Bank accounts with overdrafts",
  help: "A bank whose accounts may go below zero.",
  step: (state, op) => step(state, op, -Infinity),
};

export function isBank({ id }: { readonly id: string }): boolean {
  return id === bank.id || id === overdraftBank.id;
}

/**
 * Applies an operation to the accounts.
 *
 * @param floor The minimum allowed balance.
 */
function step(state: Accounts, op: HistoryOperation, floor: number): readonly Accounts[] {
  switch (op.f) {
    case "transfer": {
      const { from, to, amount } = transferOf(op.input);
      const paid = moved(state, from, -amount, floor);
      const received = paid && moved(paid, to, amount, floor);
      return received ? [received] : [];
    }
    case "deposit":
    case "withdraw": {
      const amount = Number(op.input) * (op.f === "deposit" ? 1 : -1);
      const next = moved(state, op.key ?? "", amount, floor);
      return next ? [next] : [];
    }
    case "balance": {
      if (op.outcome === "unknown") return [state];
      const next = seen(state, op.key ?? "", Number(op.output), floor);
      return next ? [next] : [];
    }
    default: {
      if (op.outcome === "unknown") return [state];
      let next: Accounts | null = state;
      for (const [account, balance] of Object.entries(op.output as Record<string, number>))
        next = next && seen(next, account, balance, floor);
      return next ? [next] : [];
    }
  }
}

/** Adds `amount` to an account. Returns null if the balance would drop below the minimum, `floor`. */
function moved(state: Accounts, name: string, amount: number, floor: number): Accounts | null {
  const { held, moved: before, least } = accountOf(state, name);
  const sum = before + amount;
  if (held !== null) {
    if (held + amount < floor) return null;
    return { ...state, [name]: { held: held + amount, moved: 0, least: 0 } };
  }
  return { ...state, [name]: { held, moved: sum, least: Math.min(least, sum) } };
}

/**
 * Records the balance that a read returned for an account. Returns null if the read contradicts the known balance or
 * implies that the account once fell below the minimum, `floor`.
 */
function seen(state: Accounts, name: string, balance: number, floor: number): Accounts | null {
  const account = accountOf(state, name);
  if (account.held !== null) return account.held === balance ? state : null;
  if (balance - account.moved + account.least < floor) return null;
  return { ...state, [name]: { held: balance, moved: 0, least: 0 } };
}

function accountOf(state: Accounts, name: string): Account {
  return Object.hasOwn(state, name) ? state[name]! : FRESH;
}

export function transferOf(input: unknown): { from: string; to: string; amount: number } {
  const { from, to, amount } = input as { from: unknown; to: unknown; amount: number };
  return { from: String(from), to: String(to), amount };
}

function isTransfer(input: HistoryOperation["input"]): boolean {
  return (
    typeof input === "object" &&
    input !== null &&
    "from" in input &&
    "to" in input &&
    "amount" in input &&
    typeof input.amount === "number"
  );
}

function isBalances(output: unknown): boolean {
  return (
    typeof output === "object" &&
    output !== null &&
    Object.values(output).every((balance) => balance === null || typeof balance === "number")
  );
}
