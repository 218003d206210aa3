/** What a coordinator knows, what of it is on its disk, and the pure functions that move it. */
import { ruleOn, type Boot, type ClientRequest, type Micros, type NodeId } from "#sdk";
import type { Decision, RejectionReason, Tx, Work } from "./messages.ts";

/** A coordinator's parameters, in local µs. All times here are its monotonic clock's. */
export interface CoordinatorConfig {
  /** A transaction whose votes are not complete after so long is aborted. */
  readonly voteTimeout: Micros;
  /** A node that has not answered is told again after so long. */
  readonly resend: Micros;
}

/** What the coordinator's log holds of a transaction. */
export interface CoordinatorRecord extends Work {
  readonly tx: Tx;
  /** Who asked for it, and under which number. */
  readonly client: NodeId;
  readonly op: number;
  /** Null: only the start is written. A restarted coordinator that finds nothing else aborts. */
  readonly decision: Decision | null;
  readonly why: Why | null;
  /** Every participant has acknowledged the decision. */
  readonly ended: boolean;
}

/** Why a transaction was aborted. */
export type Why = RejectionReason | "no-vote-in-time" | "coordinator-restarted";

export interface Transaction extends CoordinatorRecord {
  /** The decision is on disk. */
  readonly logged: boolean;
  readonly yes: readonly NodeId[];
  readonly no: readonly NodeId[];
  /** Who need not be told any more: it has acknowledged, or aborted by itself. */
  readonly told: readonly NodeId[];
  /** When the votes must be complete. */
  readonly deadline: Micros;
  /** When those who have not answered were last asked or told. */
  readonly asked: Micros;
}

export interface CoordinatorContext {
  readonly id: NodeId;
  readonly participants: readonly NodeId[];
  readonly config: CoordinatorConfig;
  readonly rules: Readonly<Record<string, boolean>>;
  /** By number; the oldest that have ended are forgotten. */
  readonly transactions: readonly Transaction[];
  /** The highest number given. */
  readonly last: Tx;
  /** Each client's latest request, so that an older one that comes late begins nothing. */
  readonly requested: Readonly<Record<NodeId, number>>;
  /** What this start found undecided and aborted. */
  readonly abortedAtStart: readonly Tx[];
}

/** What a step changes of it. */
type Change = Partial<CoordinatorContext>;

/** So many transactions that have ended are remembered, to answer who asks again. */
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
    transactions: records.map((record) => ({
      ...record,
      ...(record.decision === null
        ? ({ decision: "abort", why: "coordinator-restarted" } as const)
        : {}),
      logged: true,
      yes: [],
      no: [],
      told: [],
      deadline: monotonic,
      asked: monotonic,
    })),
    last: (disk["last"] as Tx | undefined) ?? 0,
    requested: (disk["requested"] as Readonly<Record<NodeId, number>> | undefined) ?? {},
    abortedAtStart: undecided.map(({ tx }) => tx),
  };
}

export function transactionOf({ transactions }: CoordinatorContext, tx: Tx): Transaction | null {
  return transactions.find((transaction) => transaction.tx === tx) ?? null;
}

/** The transaction that a client has asked for by this request; null when it is new. */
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

/** It is decided, and not everybody has acknowledged that. */
export function isAnnouncing(transaction: Transaction): boolean {
  return isOpen(transaction) && !isCollecting(transaction);
}

/** Work that a client may ask for; null when it is something else. */
export function workOf({ operation }: Pick<ClientRequest, "operation">): Work | null {
  const { f, key = "" } = operation;
  if (f === "book") return { day: key, change: -1 };
  return f === "cancel" ? { day: key, change: 1 } : null;
}

/** A new transaction: its start is to be written, then everybody is asked. */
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
    told: [],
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

/** A vote or an acknowledgement: of which transaction, and whose. */
interface Answer {
  readonly tx: Tx;
  readonly from: NodeId;
}

export function countYes(context: CoordinatorContext, { tx, from }: Answer): Change {
  return changed(context, tx, ({ yes }) => ({ yes: withMember(yes, from) }));
}

/** Whether with this Yes nothing is missing. Without unanimity more than half is taken for all. */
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

/** Whether with this No there can be no commit any more. Without unanimity a majority may still be reached. */
export function prevents(context: CoordinatorContext, { tx, from }: Answer): boolean {
  const transaction = transactionOf(context, tx);
  if (!transaction || !isCollecting(transaction)) return false;
  const { length } = withMember(transaction.no, from);
  const all = context.participants.length;
  return ruleOn(context, "unanimity") || 2 * (all - length) <= all;
}

/**
 * The decision falls. By the rule it is on disk before anybody hears of it.
 *
 * @param by the participant whose vote it falls by, if it does
 */
export function decide(
  context: CoordinatorContext,
  tx: Tx,
  decision: Decision,
  why: Why | null,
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
      // Who voted No has aborted already.
      told: decision === "abort" ? noes : [],
      asked: now,
    };
  });
}

/** Whether its votes have been waited for too long. */
export function isLate({ deadline }: Transaction, now: Micros): boolean {
  return deadline <= now;
}

/** The first transaction whose votes are overdue; null when there is none. */
export function overdue({ transactions }: CoordinatorContext, now: Micros): Transaction | null {
  return (
    transactions.find((transaction) => isCollecting(transaction) && isLate(transaction, now)) ??
    null
  );
}

/** How long until the next transaction's votes are overdue. */
export function untilOverdue({ transactions, config }: CoordinatorContext, now: Micros): Micros {
  const deadlines = transactions.filter(isCollecting).map(({ deadline }) => deadline);
  return deadlines.length === 0 ? config.voteTimeout : Math.max(1, Math.min(...deadlines) - now);
}

/** Whether this acknowledgement is the last that was missing. */
export function endsBy(context: CoordinatorContext, { tx, from }: Answer): boolean {
  const transaction = transactionOf(context, tx);
  return (
    transaction !== null &&
    transaction.decision !== null &&
    isOpen(transaction) &&
    withMember(transaction.told, from).length === context.participants.length
  );
}

export function countNotified(context: CoordinatorContext, { tx, from }: Answer): Change {
  return changed(context, tx, (transaction) =>
    endsBy(context, { tx, from })
      ? { told: withMember(transaction.told, from), ended: true, logged: true }
      : { told: withMember(transaction.told, from) },
  );
}

/** Whether it is time to ask or tell again who has not answered. */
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

/** Who has yet to hear the decision. */
export function notYetNotified(
  { participants }: CoordinatorContext,
  { told }: Transaction,
): readonly NodeId[] {
  return participants.filter((participant) => !told.includes(participant));
}

/** Who has yet to vote. */
export function silent(
  { participants }: CoordinatorContext,
  { yes, no }: Transaction,
): readonly NodeId[] {
  return participants.filter(
    (participant) => !yes.includes(participant) && !no.includes(participant),
  );
}

/** What is on disk: each start before the question goes out, each decision before it is told. */
export function coordinatorDisk({ transactions, last, requested }: CoordinatorContext): {
  readonly log: readonly CoordinatorRecord[];
  readonly last: Tx;
  readonly requested: CoordinatorContext["requested"];
} {
  const log = transactions.map(
    ({ tx, client, op, day, change, decision, why, ended, logged }): CoordinatorRecord => ({
      tx,
      client,
      op,
      day,
      change,
      decision: logged ? decision : null,
      why: logged ? why : null,
      ended,
    }),
  );
  return { log, last, requested };
}
