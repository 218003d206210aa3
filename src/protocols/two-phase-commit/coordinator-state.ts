/** The coordinator's context and the pure functions that update it. */
import { ruleOn, type Boot, type ClientRequest, type Micros, type NodeId } from "#sdk";
import type { Decision, RejectionReason, Tx, Work } from "./messages.ts";

/** A coordinator's configuration. All times in this file are µs on its monotonic clock. */
export interface CoordinatorConfig {
  /** How long to wait for the votes before aborting. */
  readonly voteTimeout: Micros;
  /** How long to wait for an answer before resending a message. */
  readonly resend: Micros;
}

/** A transaction's record in the coordinator's log. */
export interface CoordinatorRecord extends Work {
  readonly tx: Tx;
  /** The client that requested the transaction. `op` is that request's number. */
  readonly client: NodeId;
  readonly op: number;
  /** Null if only the start is logged, in which case a restarted coordinator aborts. */
  readonly decision: Decision | null;
  readonly why: AbortReason | null;
  /** Every participant has acknowledged the decision. */
  readonly ended: boolean;
}

/** Why a transaction was aborted. */
export type AbortReason = RejectionReason | "no-vote-in-time" | "coordinator-restarted";

export interface Transaction extends CoordinatorRecord {
  /** The decision is on disk. */
  readonly logged: boolean;
  readonly yes: readonly NodeId[];
  readonly no: readonly NodeId[];
  /** The participants that have acknowledged the decision or voted no. */
  readonly notified: readonly NodeId[];
  /** When the vote times out. */
  readonly deadline: Micros;
  /** When the vote request or the decision was last sent. */
  readonly asked: Micros;
}

export interface CoordinatorContext {
  readonly id: NodeId;
  readonly participants: readonly NodeId[];
  readonly config: CoordinatorConfig;
  readonly rules: Readonly<Record<string, boolean>>;
  /** The transactions as they are on disk. */
  readonly log: readonly CoordinatorRecord[];
  /** The transactions in order. The oldest ones that have ended are discarded. */
  readonly transactions: readonly Transaction[];
  /** The number of the newest transaction. */
  readonly last: Tx;
  /** The number of each client's latest request, so that a delayed older one doesn't start a transaction. */
  readonly requested: Readonly<Record<NodeId, number>>;
  /** The transactions that were aborted at boot because the log had no decision for them. */
  readonly abortedAtStart: readonly Tx[];
}

/** An update to the context. */
type Change = Partial<CoordinatorContext>;

/** How many ended transactions are kept, in order to answer repeated requests. */
const REMEMBERED = 24;

export function startCoordinator({
  id,
  members,
  config,
  settings,
  disk,
  monotonic,
}: Boot): CoordinatorContext {
  const records = (disk["log"] as readonly CoordinatorRecord[] | undefined) ?? [];
  const undecided = records.filter(({ decision }) => decision === null);
  return {
    id,
    participants: members["participant"] ?? [],
    config: config as CoordinatorConfig,
    rules: settings.rules,
    log: records,
    transactions: records.map((record) => ({
      ...record,
      ...(record.decision === null
        ? ({ decision: "abort", why: "coordinator-restarted" } as const)
        : {}),
      logged: true,
      yes: [],
      no: [],
      notified: [],
      deadline: monotonic,
      asked: monotonic,
    })),
    last: 0,
    requested: {},
    abortedAtStart: undecided.map(({ tx }) => tx),
  };
}

export function transactionOf({ transactions }: CoordinatorContext, tx: Tx): Transaction | null {
  return transactions.find((transaction) => transaction.tx === tx) ?? null;
}

/** Returns the transaction that a client's request started, or null if the request is new. */
export function begunBy(
  { transactions }: CoordinatorContext,
  client: NodeId,
  op: number,
): Transaction | null {
  return (
    transactions.find((transaction) => transaction.client === client && transaction.op === op) ??
    null
  );
}

export function isCollecting({ decision }: Transaction): boolean {
  return decision === null;
}

export function isOpen({ ended }: Transaction): boolean {
  return !ended;
}

/** Returns whether a transaction is decided but not yet acknowledged by every participant. */
export function isAnnouncing(transaction: Transaction): boolean {
  return isOpen(transaction) && !isCollecting(transaction);
}

/** Returns the work that a request asks for, or null if it isn't a booking or a cancellation. */
export function workOf({ operation }: Pick<ClientRequest, "operation">): Work | null {
  const { f, key = "" } = operation;
  if (f === "book") return { day: key, change: -1 };
  return f === "cancel" ? { day: key, change: 1 } : null;
}

/** Adds a new transaction. */
export function begin(
  context: CoordinatorContext,
  client: NodeId,
  op: number,
  work: Work,
  now: Micros,
): Change {
  const tx = context.last + 1;
  const begun: Transaction = {
    tx,
    client,
    op,
    ...work,
    decision: null,
    why: null,
    ended: false,
    logged: false,
    yes: [],
    no: [],
    notified: [],
    deadline: now + context.config.voteTimeout,
    asked: now,
  };
  return {
    transactions: forgetOldest([...context.transactions, begun]),
    last: tx,
    requested: { ...context.requested, [client]: Math.max(op, context.requested[client] ?? 0) },
  };
}

function forgetOldest(transactions: readonly Transaction[]): readonly Transaction[] {
  const ended = transactions.filter((transaction) => transaction.ended);
  if (ended.length <= REMEMBERED) return transactions;
  return transactions.filter((transaction) => transaction !== ended[0]);
}

function changed(
  context: CoordinatorContext,
  tx: Tx,
  change: (transaction: Transaction) => Partial<Transaction>,
): Change {
  return {
    transactions: context.transactions.map((transaction) =>
      transaction.tx === tx ? { ...transaction, ...change(transaction) } : transaction,
    ),
  };
}

function withMember(members: readonly NodeId[], one: NodeId): readonly NodeId[] {
  return members.includes(one) ? members : [...members, one];
}

/** A vote or an acknowledgment. */
interface Answer {
  readonly tx: Tx;
  readonly from: NodeId;
}

export function countYes(context: CoordinatorContext, { tx, from }: Answer): Change {
  return changed(context, tx, ({ yes }) => ({ yes: withMember(yes, from) }));
}

/** Returns whether this yes is the last vote needed to commit. Without unanimity, a majority is enough. */
export function completes(context: CoordinatorContext, { tx, from }: Answer): boolean {
  const transaction = transactionOf(context, tx);
  if (!transaction || !isCollecting(transaction)) return false;
  const { length } = withMember(transaction.yes, from);
  const all = context.participants.length;
  return ruleOn(context, "unanimity") ? length === all : 2 * length > all;
}

export function countNo(context: CoordinatorContext, { tx, from }: Answer): Change {
  return changed(context, tx, ({ no }) => ({ no: withMember(no, from) }));
}

/** Returns whether this no rules out a commit. Without unanimity, a majority may still be possible. */
export function prevents(context: CoordinatorContext, { tx, from }: Answer): boolean {
  const transaction = transactionOf(context, tx);
  if (!transaction || !isCollecting(transaction)) return false;
  const { length } = withMember(transaction.no, from);
  const all = context.participants.length;
  return ruleOn(context, "unanimity") || 2 * (all - length) <= all;
}

/** Records a decision. `by` is the participant whose vote caused it, if any. */
export function decide(
  context: CoordinatorContext,
  tx: Tx,
  decision: Decision,
  why: AbortReason | null,
  by: NodeId | null,
  now: Micros,
): Change {
  return changed(context, tx, ({ yes, no }) => {
    const yeses = by !== null && decision === "commit" ? withMember(yes, by) : yes;
    const noes = by !== null && decision === "abort" ? withMember(no, by) : no;
    return {
      decision,
      why,
      logged: ruleOn(context, "log-before-decide"),
      yes: yeses,
      no: noes,
      // A participant that voted no has already aborted.
      notified: decision === "abort" ? noes : [],
      asked: now,
    };
  });
}

/** Returns whether a transaction's vote has timed out. */
function isLate({ deadline }: Transaction, now: Micros): boolean {
  return deadline <= now;
}

/** Returns the first undecided transaction whose vote has timed out, or null. */
export function overdue({ transactions }: CoordinatorContext, now: Micros): Transaction | null {
  return (
    transactions.find((transaction) => isCollecting(transaction) && isLate(transaction, now)) ??
    null
  );
}

/** Returns the time until the next vote times out. */
export function untilOverdue({ transactions, config }: CoordinatorContext, now: Micros): Micros {
  const deadlines = transactions.filter(isCollecting).map(({ deadline }) => deadline);
  return deadlines.length === 0 ? config.voteTimeout : Math.max(1, Math.min(...deadlines) - now);
}

/** Returns whether this is the last missing acknowledgment. */
export function endsBy(context: CoordinatorContext, { tx, from }: Answer): boolean {
  const transaction = transactionOf(context, tx);
  return (
    transaction !== null &&
    transaction.decision !== null &&
    isOpen(transaction) &&
    withMember(transaction.notified, from).length === context.participants.length
  );
}

export function countNotified(context: CoordinatorContext, { tx, from }: Answer): Change {
  return changed(context, tx, (transaction) =>
    endsBy(context, { tx, from })
      ? { notified: withMember(transaction.notified, from), ended: true, logged: true }
      : { notified: withMember(transaction.notified, from) },
  );
}

/** Returns whether it's time to resend a transaction's latest message. */
export function isUnanswered(
  { config }: CoordinatorContext,
  { asked, ended }: Transaction,
  now: Micros,
): boolean {
  return !ended && asked + config.resend <= now;
}

export function markResent(context: CoordinatorContext, now: Micros): Change {
  return {
    transactions: context.transactions.map((transaction) =>
      isUnanswered(context, transaction, now) ? { ...transaction, asked: now } : transaction,
    ),
  };
}

/** Returns the participants that haven't acknowledged the decision. */
export function notYetNotified(
  { participants }: CoordinatorContext,
  { notified }: Transaction,
): readonly NodeId[] {
  return participants.filter((participant) => !notified.includes(participant));
}

/** Returns the participants that haven't voted. */
export function silent(
  { participants }: CoordinatorContext,
  { yes, no }: Transaction,
): readonly NodeId[] {
  return participants.filter(
    (participant) => !yes.includes(participant) && !no.includes(participant),
  );
}

/** Returns what belongs in the log. It leaves out a decision that is only in memory. */
export function logRecords({ transactions }: CoordinatorContext): readonly CoordinatorRecord[] {
  return transactions.map(({ tx, client, op, day, change, decision, why, ended, logged }) => ({
    tx,
    client,
    op,
    day,
    change,
    decision: logged ? decision : null,
    why: logged ? why : null,
    ended,
  }));
}
