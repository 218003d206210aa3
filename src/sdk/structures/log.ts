/**
 * An immutable replicated log (Ongaro & Ousterhout 2014, §5.3, §7). Entries are numbered from 1, and each records the
 * term in which a leader received it. After compaction, the log keeps only the index and term of the last entry in
 * the snapshot. Index 0 means “before the first entry” and has term 0.
 */
export interface LogEntry<C = unknown> {
  readonly term: number;
  readonly command: C;
}

export interface Log<C = unknown> {
  /** The index (`lastIncludedIndex`) and term of the last entry in the snapshot. Both are 0 if there is no snapshot. */
  readonly baseIndex: number;
  readonly baseTerm: number;
  /** The entries after the snapshot. */
  readonly entries: readonly LogEntry<C>[];
}

/** Creates a log whose entries follow a snapshot that ends at `baseIndex` and `baseTerm`. */
export function createLog<C>(entries: readonly LogEntry<C>[], baseIndex = 0, baseTerm = 0): Log<C> {
  return { baseIndex, baseTerm, entries };
}

export const EMPTY_LOG: Log<never> = createLog<never>([]);

/** The last entry's index; 0 for an empty log. */
export function lastIndex(log: Log): number {
  return log.baseIndex + log.entries.length;
}

/** The last entry's term; 0 for an empty log. */
export function lastTerm(log: Log): number {
  return log.entries.at(-1)?.term ?? log.baseTerm;
}

/** Returns the entry at an index, or undefined if it is past the end or has been compacted. */
export function entryAt<C>(log: Log<C>, index: number): LogEntry<C> | undefined {
  return log.entries[index - log.baseIndex - 1];
}

/**
 * Returns the term of the entry at `index`. Index 0 has term 0. Returns null if the index is past the end of the log or
 * before the snapshot's last entry.
 */
export function termAt(log: Log, index: number): number | null {
  if (index === log.baseIndex) return log.baseTerm;
  return log.entries[index - log.baseIndex - 1]?.term ?? null;
}

/** Returns up to `limit` entries after the index `previous`, which must be at least `baseIndex`. */
export function entriesAfter<C>(
  log: Log<C>,
  previous: number,
  limit: number,
): readonly LogEntry<C>[] {
  const from = previous - log.baseIndex;
  return log.entries.slice(from, from + limit);
}

/** Returns a copy of the log with the entry appended. */
export function append<C>(log: Log<C>, entry: LogEntry<C>): Log<C> {
  return { ...log, entries: [...log.entries, entry] };
}

/**
 * Returns whether a candidate's log is at least as up to date as `log` (§5.4.1). It compares the terms of the last
 * entries first, and uses the logs' lengths to break a tie.
 */
export function isUpToDate(candidateTerm: number, candidateIndex: number, log: Log): boolean {
  const own = lastTerm(log);
  return candidateTerm > own || (candidateTerm === own && candidateIndex >= lastIndex(log));
}

/**
 * The AppendEntries consistency check (§5.3): returns whether the log has an entry with this index and term. Indexes
 * inside the snapshot always match, because those entries are committed and every later leader has them (Leader
 * Completeness).
 */
export function matches(log: Log, index: number, term: number): boolean {
  return index < log.baseIndex || termAt(log, index) === term;
}

/**
 * Appends a leader's entries after the index `previous` (§5.3). A conflicting entry (same index, different term) is
 * deleted along with all that follow it. Matching entries are kept, so a stale message has no effect. Returns the
 * same object if nothing changes.
 *
 * The caller is responsible for the consistency check. If it was skipped and `previous` is past the end of the log,
 * the entries are appended directly at the end.
 */
export function appendAfter<C>(
  log: Log<C>,
  previous: number,
  entries: readonly LogEntry<C>[],
): Log<C> {
  const known = Math.max(0, log.baseIndex - previous);
  const fresh = known > 0 ? entries.slice(known) : entries;
  const start = Math.min(previous + known, lastIndex(log));
  const conflict = fresh.findIndex((entry, i) => termAt(log, start + 1 + i) !== entry.term);
  if (conflict < 0) return log;
  const kept = log.entries.slice(0, start + conflict - log.baseIndex);
  return { ...log, entries: [...kept, ...fresh.slice(conflict)] };
}

/** Discards the entries up to and including `index`, which a snapshot now covers (§7). The log must contain that index. */
export function compactTo<C>(log: Log<C>, index: number): Log<C> {
  if (index <= log.baseIndex) return log;
  return {
    baseIndex: index,
    baseTerm: termAt(log, index) ?? log.baseTerm,
    entries: log.entries.slice(index - log.baseIndex),
  };
}

/** A log position that a leader and a follower should compare next, as they search for the last entry they agree on. */
export interface ConflictHint {
  /** The term at `index`, or 0 if it is unknown because the entry has been compacted. */
  readonly term: number;
  readonly index: number;
}

/**
 * Returns the hint that a follower sends when it rejects an AppendEntries, so that the leader can skip a whole term
 * at a time (end of §5.3). The hint is the highest index up to `previousIndex` whose term is at most `previousTerm`,
 * along with that term.
 */
export function conflictHint(log: Log, previousIndex: number, previousTerm: number): ConflictHint {
  return lastAtMost(log, Math.min(previousIndex, lastIndex(log)), previousTerm);
}

/**
 * Returns the log position that the leader tries next after a follower rejects an AppendEntries with `hint`. It is the
 * last index in the leader's log that could still match the follower's. `rejected` is the `prevLogIndex` of the
 * rejected message.
 */
export function probeAfterHint(log: Log, hint: ConflictHint, rejected: number): ConflictHint {
  const from = Math.min(hint.index, lastIndex(log));
  if (hint.term > 0 || hint.index === 0) return lastAtMost(log, from, hint.term);
  const index = Math.max(0, Math.min(from, rejected - 1));
  return { index, term: termAt(log, index) ?? 0 };
}

function lastAtMost(log: Log, from: number, term: number): ConflictHint {
  let index = from;
  while (index > 0 && (termAt(log, index) ?? 0) > term) index--;
  return { index, term: termAt(log, index) ?? 0 };
}
