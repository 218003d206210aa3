/**
 * A multi-version store in which no transaction ever waits. A transaction buffers its writes until it commits, and the
 * isolation level decides which of these checks it has to pass then:
 *
 * - Read validation (Kung and Robinson 1981): no row that the transaction read has changed since.
 * - First committer wins (Berenson et al. 1995): no other transaction has committed a write to the same row since the
 *   snapshot.
 * - Serializable snapshot isolation (Cahill, Röhm, and Fekete 2008): the transaction doesn't complete a dangerous
 *   structure. As in PostgreSQL, a structure counts only if the last of its three transactions committed first, so
 *   that a retry can succeed.
 */
import type { NodeId } from "#sdk";

export type Key = string;
/** Row values by key. Null is a tombstone, which means that the row doesn't exist. */
export type Values = Readonly<Record<Key, string | number | null>>;

/** Identifies a transaction by its client and a sequence number. */
export type Txn = { readonly by: NodeId; readonly number: number };
export const nameOf = ({ by, number }: Txn): string => `${by}.${number}`;

export interface Version {
  readonly key: Key;
  readonly value: Values[Key];
  /** The name of the transaction that wrote this version, or null for an initial version. */
  readonly writer: string | null;
  /** The number of the commit that wrote this version. */
  readonly commit: number;
}

export interface Transaction extends Txn {
  /** The last commit that the transaction sees, or Infinity if it always sees the latest one. */
  readonly snapshot: number;
  readonly reads: readonly Key[];
  /** The versions that the transaction has read. Only the repeatable read level keeps them. */
  readonly seen: readonly Version[];
  readonly writes: Values;
  /** The transaction's commit number, which is missing while it runs. */
  readonly committed?: number;
  /** Whether it missed a write that committed first. If so, it becomes a pivot once another transaction misses its write. */
  readonly hasMissed?: boolean;
}

export interface Store {
  readonly commits: number;
  /** The versions of all rows, oldest first. */
  readonly versions: readonly Version[];
  /** The running transactions, and those that committed while one of them was running. */
  readonly transactions: readonly Transaction[];
}

export const versionsOf = (values: Values, writer: string | null, commit: number): Version[] =>
  Object.entries(values).map(([key, value]) => ({ key, value, writer, commit }));
export const valuesOf = (versions: readonly Version[]): Values =>
  Object.fromEntries(versions.map(({ key, value }) => [key, value]));

/** Returns the text that selects a row value's color. “Off” on its own would be green, which suggests success. */
export const inkOf = (value: Values[Key] | undefined): string =>
  value === "off" ? "off call" : String(value);

export const exists = ({ value }: Version): boolean => value !== null;

export const running = (store: Store) => store.transactions.filter((txn) => !txn.committed);

/** Returns the version of a row that a snapshot sees, which by default is the newest. */
export const versionAt = ({ versions }: Store, key: Key, snapshot = Infinity): Version =>
  versions.findLast((version) => version.key === key && version.commit <= snapshot)!;

/**
 * Returns the version that a transaction reads. In order of preference, that's its own write, another uncommitted write
 * if `dirty` is set, the version that it has already seen, or the one in its snapshot.
 */
export function read(store: Store, txn: Transaction, key: Key, dirty: boolean): Version {
  const writer = [txn, ...(dirty ? running(store) : [])].find(({ writes }) => key in writes);
  const seen = txn.seen.find((row) => row.key === key && exists(row));
  if (!writer) return seen ?? versionAt(store, key, txn.snapshot);
  return { key, value: writer.writes[key]!, writer: nameOf(writer), commit: store.commits };
}

/**
 * Replaces a client's running transaction with `next`, or rolls it back if none is given. Drops the versions and the committed
 * transactions that no running transaction still needs.
 */
export function update(store: Store, by: NodeId, ...next: readonly Transaction[]): Store {
  const all = [...store.transactions.filter((txn) => txn.committed || txn.by !== by), ...next];
  const oldest = Math.min(...all.map((txn) => (txn.committed ? Infinity : txn.snapshot)));
  const isNeeded = (version: Version) =>
    version.commit >= versionAt(store, version.key, oldest).commit;
  const transactions = all.filter(({ committed }) => !committed || committed > oldest);
  return { commits: store.commits, versions: store.versions.filter(isNeeded), transactions };
}

/**
 * Whether a row that the transaction read has changed since. A missing row counts only if the transaction inserts it,
 * which would duplicate a key. Other inserts go unnoticed, and that's what allows phantoms.
 */
export const failsValidation = (store: Store, { seen, writes }: Transaction): boolean =>
  seen.some(
    (row) => (exists(row) || row.key in writes) && versionAt(store, row.key).commit > row.commit,
  );

/** Whether there's a read-write antidependency: the two overlap, and the reader didn't see the writer's write. */
export const misses = (reader: Transaction, writer: Transaction): boolean =>
  reader !== writer &&
  (writer.committed ?? Infinity) > reader.snapshot &&
  (reader.committed ?? Infinity) > writer.snapshot &&
  reader.reads.some((key) => key in writer.writes);

const missedBy = ({ transactions }: Store, txn: Transaction) =>
  transactions.filter((other) => other.committed && misses(txn, other));

/** Whether committing would complete a dangerous structure, either as the pivot or as the first of the three. */
export function isDangerous(store: Store, txn: Transaction): boolean {
  const isMissed = store.transactions.some((other) => misses(other, txn));
  return missedBy(store, txn).some(({ hasMissed }) => isMissed || hasMissed);
}

export function commit(store: Store, txn: Transaction): Store {
  const commits = store.commits + 1;
  const versions = [...store.versions, ...versionsOf(txn.writes, nameOf(txn), commits)];
  const ended = { ...txn, committed: commits, hasMissed: missedBy(store, txn).length > 0 };
  return update({ ...store, commits, versions }, txn.by, ended);
}
