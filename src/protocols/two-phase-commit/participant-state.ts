/** A participant's context and the pure functions that update it. */
import { ruleOn, type Boot, type Micros, type NodeId, type Settings } from "#sdk";
import type { Decision, RejectionReason, Tx, Work } from "./messages.ts";

/** A participant's configuration. All times in this file are µs on its monotonic clock. */
export interface ParticipantConfig {
  /** What the participant sells, in the plural, such as `rooms`. */
  readonly good: string;
  /** The capacity for each day. `free` is how much of it is available at the start. */
  readonly places: Readonly<Record<string, number>>;
  readonly free: Readonly<Record<string, number>>;
  /** How long to wait for a decision before asking for it. */
  readonly decisionTimeout: Micros;
  /** How long to wait before asking again. */
  readonly ask: Micros;
  /** Turns on cooperative termination, for lessons that have no `termination` parameter. */
  readonly cooperative?: true;
}

/**
 * A transaction's status at a participant. `began` means that the work is logged without a vote, so a crash undoes
 * it. `yes` means that the participant is prepared.
 */
export type TransactionStatus = "began" | "yes" | Decision;

/** A transaction's record in a participant's log. */
export interface ParticipantRecord extends Work {
  readonly tx: Tx;
  readonly status: TransactionStatus;
  /** Whether the participant later learned that another node decided differently. */
  readonly damaged: boolean;
}

export interface Entry extends ParticipantRecord {
  /** Whether the status is on disk. If not, the log still says `began`. */
  readonly logged: boolean;
  /** When the entry was created. */
  readonly since: Micros;
}

export interface ParticipantContext extends Settings {
  readonly id: NodeId;
  readonly coordinator: NodeId;
  /** The other participants. */
  readonly peers: readonly NodeId[];
  readonly config: ParticipantConfig;
  /** The stock for each day, counting only committed transactions. */
  readonly free: Readonly<Record<string, number>>;
  /** The entries as they are on disk. */
  readonly log: readonly ParticipantRecord[];
  /** The known transactions. The oldest decided ones are discarded. */
  readonly entries: readonly Entry[];
  /** Any transaction up to this number that isn't in `entries` was decided and discarded. */
  readonly floor: Tx;
  /** The transactions that were rolled back at boot because the log had no vote for them. */
  readonly undone: readonly Tx[];
}

/** An update to the context. */
type Change = Partial<Pick<ParticipantContext, "entries" | "floor" | "free">>;

/** How many decided transactions are kept. */
const REMEMBERED = 24;

export function startParticipant({
  id,
  peers,
  members,
  config,
  settings,
  disk,
  monotonic,
}: Boot): ParticipantContext {
  const records = (disk["log"] as readonly ParticipantRecord[] | undefined) ?? [];
  const parameters = config as ParticipantConfig;
  return {
    id,
    coordinator: members["coordinator"]?.[0] ?? "",
    peers,
    config: parameters,
    rules: settings.rules,
    parameters: settings.parameters,
    free: (disk["free"] as ParticipantContext["free"] | undefined) ?? parameters.free,
    log: records,
    entries: records.map((record) => ({
      ...record,
      status: record.status === "began" ? "abort" : record.status,
      logged: true,
      // A recovered transaction counts as overdue right away.
      since: monotonic - parameters.decisionTimeout,
    })),
    floor: (disk["floor"] as Tx | undefined) ?? 0,
    undone: records.filter(({ status }) => status === "began").map(({ tx }) => tx),
  };
}

export function entryOf({ entries }: ParticipantContext, tx: Tx): Entry | null {
  return entries.find((entry) => entry.tx === tx) ?? null;
}

/** Returns whether the participant voted yes and doesn't know the decision. */
export function isPrepared({ status }: Pick<Entry, "status">): boolean {
  return status === "yes";
}

/** Returns the transaction that holds a day's lock, or null. */
export function holderOf({ entries }: ParticipantContext, day: string): Tx | null {
  return entries.find((entry) => isPrepared(entry) && entry.day === day)?.tx ?? null;
}

/** Returns the reason to vote no, or null. Participants never wait for a lock, so there are no deadlocks. */
export function rejectionReason(
  context: ParticipantContext,
  { day, change }: Work,
): RejectionReason | null {
  if (context.parameters["unwilling"] === context.id) return "unwilling";
  if (holderOf(context, day) !== null) return "locked";
  const free = context.free[day] ?? 0;
  if (free + change < 0) return "sold-out";
  return free + change > (context.config.places[day] ?? 0) ? "nothing-booked" : null;
}

/** Returns whether a transaction is so old that its entry was discarded. */
export function isForgotten(context: ParticipantContext, tx: Tx): boolean {
  return tx <= context.floor && entryOf(context, tx) === null;
}

/** Prepares a transaction, which locks its day. */
export function prepare(
  context: ParticipantContext,
  tx: Tx,
  { day, change }: Work,
  now: Micros,
): Change {
  const logged = ruleOn(context, "log-before-vote");
  return added(context, { tx, day, change, status: "yes", damaged: false, logged, since: now });
}

/** Aborts a transaction that the participant hasn't voted yes on. */
export function abortAlone(
  context: ParticipantContext,
  tx: Tx,
  work: Work | null,
  now: Micros,
  damaged = false,
): Change {
  const { day, change } = work ?? { day: "", change: -1 };
  return added(context, { tx, day, change, status: "abort", damaged, logged: true, since: now });
}

function added(context: ParticipantContext, entry: Entry): Change {
  return forgetting(context, [...context.entries, entry]);
}

function forgetting(context: ParticipantContext, entries: readonly Entry[]): Change {
  const decided = entries.filter((entry) => !isPrepared(entry));
  if (decided.length <= REMEMBERED) return { entries };
  const oldest = decided.reduce((a, b) => (b.tx < a.tx ? b : a));
  return {
    entries: entries.filter((entry) => entry !== oldest),
    floor: Math.max(context.floor, oldest.tx),
  };
}

/** Applies the decision on a prepared transaction, which releases its lock. */
export function conclude(context: ParticipantContext, tx: Tx, decision: Decision): Change {
  const entry = entryOf(context, tx);
  if (!entry || !isPrepared(entry)) return {};
  const entries = context.entries.map((other) =>
    other === entry ? { ...other, status: decision, logged: true } : other,
  );
  const { day, change } = entry;
  return {
    ...forgetting(context, entries),
    ...(decision === "commit"
      ? { free: { ...context.free, [day]: (context.free[day] ?? 0) + change } }
      : {}),
  };
}

/** Marks a transaction on which another node decided differently. */
export function learnDamage(context: ParticipantContext, tx: Tx): Change {
  return {
    entries: context.entries.map((entry) =>
      entry.tx === tx ? { ...entry, damaged: true } : entry,
    ),
  };
}

/** Returns whether a prepared transaction has waited too long for its decision. */
export function isOverdue({ config }: ParticipantContext, entry: Entry, now: Micros): boolean {
  return isPrepared(entry) && entry.since + config.decisionTimeout <= now;
}

/** Returns the time until the next prepared transaction is overdue. */
export function untilOverdue({ entries, config }: ParticipantContext, now: Micros): Micros {
  const { decisionTimeout } = config;
  const since = entries.filter(isPrepared).map((entry) => entry.since);
  return since.length === 0
    ? decisionTimeout
    : Math.max(1, Math.min(...since) + decisionTimeout - now);
}

/** Aborts every overdue transaction without knowing the decision. */
export function abortOverdue(context: ParticipantContext, now: Micros): Change {
  return {
    entries: context.entries.map((entry) =>
      isOverdue(context, entry, now) ? { ...entry, status: "abort", logged: true } : entry,
    ),
  };
}

/** Returns the nodes to ask for a decision. */
export function decisionSources(context: ParticipantContext): readonly NodeId[] {
  const { coordinator, peers, parameters, config } = context;
  const cooperative = config.cooperative ?? parameters["termination"] === "cooperative";
  return cooperative ? [coordinator, ...peers] : [coordinator];
}

/** Returns what belongs in the log. A vote that is only in memory appears there as `began`. */
export function logRecords({ entries }: ParticipantContext): readonly ParticipantRecord[] {
  return entries.map(({ tx, day, change, status, damaged, logged }) => ({
    tx,
    day,
    change,
    status: logged ? status : "began",
    damaged,
  }));
}
