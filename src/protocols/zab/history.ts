/** A server's history of transactions, and the counter x that they change. */
import type { CrashExperimentCommand, NodeId } from "#sdk";

/** A transaction's ID: its leader's epoch and its number within that epoch, starting at 1. */
export interface Zxid {
  readonly epoch: number;
  readonly counter: number;
}

export const NO_ZXID: Zxid = { epoch: 0, counter: 0 };

/** Returns a negative number if `a` is earlier than `b`, and 0 if they're equal. */
export const compare = (a: Zxid, b: Zxid): number => a.epoch - b.epoch || a.counter - b.counter;

export const formatZxid = ({ epoch, counter }: Zxid): string => `${epoch}:${counter}`;

/** Returns whether `next` can directly follow `last`, by continuing its epoch or starting a later one. */
export function follows(next: Zxid, last: Zxid): boolean {
  return next.counter === 1
    ? next.epoch > last.epoch
    : next.epoch === last.epoch && next.counter === last.counter + 1;
}

/** A state change that the leader has computed: x becomes `value`. */
export interface Transaction {
  readonly zxid: Zxid;
  readonly value: number;
  readonly request?: { readonly client: NodeId; readonly op: number };
  readonly drill?: CrashExperimentCommand;
}

/** The counter after `length` transactions, ending with `zxid`. `sessions` has each client's last increment and result. */
export interface State {
  readonly zxid: Zxid;
  readonly length: number;
  readonly value: number;
  readonly sessions: Readonly<Record<NodeId, { readonly op: number; readonly value: number }>>;
}

/** A snapshot of delivered transactions, and the transactions that follow it. */
export interface History {
  readonly snapshot: State;
  readonly transactions: readonly Transaction[];
}

export const INITIAL: State = { zxid: NO_ZXID, length: 0, value: 0, sessions: {} };

/** The number of delivered transactions that a history keeps outside its snapshot. */
const KEPT = 4;

export const lastZxid = ({ snapshot, transactions }: History): Zxid =>
  (transactions.at(-1) ?? snapshot).zxid;

/** Compares two histories by their zxids, each of which identifies one transaction. */
export const isSame = (a: History, b: History): boolean =>
  compare(a.snapshot.zxid, b.snapshot.zxid) === 0 &&
  a.transactions.length === b.transactions.length &&
  a.transactions.every(({ zxid }, i) => compare(zxid, b.transactions[i]!.zxid) === 0);

export function applied({ length, sessions }: State, { zxid, value, request }: Transaction): State {
  const next = request ? { ...sessions, [request.client]: { op: request.op, value } } : sessions;
  return { zxid, length: length + 1, value, sessions: next };
}

/** Returns the state after the whole history is delivered. A leader computes the next change from it. */
export const tipOf = ({ snapshot, transactions }: History): State =>
  transactions.reduce(applied, snapshot);

export const appended = ({ snapshot, transactions }: History, next: Transaction): History => ({
  snapshot,
  transactions: [...transactions, next],
});

/** Returns the transactions that come after `zxid`. */
export const after = ({ transactions }: History, zxid: Zxid): readonly Transaction[] =>
  transactions.filter((transaction) => compare(transaction.zxid, zxid) > 0);

/** Returns the same history with older delivered transactions moved into its snapshot. */
export function compacted(history: History, delivered: Zxid): History {
  const { snapshot, transactions } = history;
  const old = transactions.length - after(history, delivered).length - KEPT;
  if (old <= 0) return history;
  return {
    snapshot: transactions.slice(0, old).reduce(applied, snapshot),
    transactions: transactions.slice(old),
  };
}
