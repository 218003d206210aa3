/**
 * A store that keeps several versions of each row, so that nobody has to wait. A transaction reads from a snapshot and keeps its
 * writes to itself until it commits. What is checked then makes the isolation level:
 *
 * - first committer wins (Berenson and others 1995): nobody else has committed a write to the same row since the snapshot;
 * - serializable snapshot isolation (Cahill, Röhm & Fekete 2008): the transaction does not complete a dangerous structure. As in
 *   PostgreSQL, one is dangerous only if the last of the three has committed first, so that a second attempt can succeed.
 */
import type { NodeId } from "#sdk";

export type Key = string;
export type Values = Readonly<Record<Key, string | number>>;

/** A transaction's name: its client, and a number that grows. */
export type Txn = { readonly by: NodeId; readonly number: number };
export const nameOf = ({ by, number }: Txn): string => `${by}.${number}`;

export interface Version {
  readonly key: Key;
  readonly value: Values[Key];
  /** The name of the transaction that wrote it; null: it was there before. */
  readonly writer: string | null;
  /** The number of the commit that wrote it. */
  readonly commit: number;
}

export interface Transaction extends Txn {
  /** The last commit that it sees. Infinity: always the latest. */
  readonly snapshot: number;
  readonly reads: readonly Key[];
  readonly writes: Values;
  /** The number of its commit; missing while it runs. */
  readonly committed?: number;
  /** It missed a write that committed before it did. So it is a pivot as soon as another transaction misses one of its own. */
  readonly hasMissed?: boolean;
}

export interface Store {
  readonly commits: number;
  /** Of all rows, the oldest first. */
  readonly versions: readonly Version[];
  /** The running ones, and those that committed while one of them was running. */
  readonly transactions: readonly Transaction[];
}

export const versionsOf = (values: Values, writer: string | null, commit: number): Version[] =>
  Object.entries(values).map(([key, value]) => ({ key, value, writer, commit }));
export const valuesOf = (versions: readonly Version[]): Values =>
  Object.fromEntries(versions.map(({ key, value }) => [key, value]));

export const running = (store: Store) => store.transactions.filter((txn) => !txn.committed);

/** A row as a snapshot has it; by default its newest version. */
export const versionAt = ({ versions }: Store, key: Key, snapshot = Infinity): Version =>
  versions.findLast((version) => version.key === key && version.commit <= snapshot)!;

/** What a transaction reads: its own write, then another uncommitted one if `dirty`, then its snapshot. */
export function read(store: Store, txn: Transaction, key: Key, dirty: boolean): Version {
  const writer = [txn, ...(dirty ? running(store) : [])].find(({ writes }) => key in writes);
  if (!writer) return versionAt(store, key, txn.snapshot);
  return { key, value: writer.writes[key]!, writer: nameOf(writer), commit: store.commits };
}

/**
 * Replaces a client's running transaction by `next`, or rolls it back if none is given. Drops the versions and the committed
 * transactions that no running one needs any more.
 */
export function update(store: Store, by: NodeId, ...next: readonly Transaction[]): Store {
  const all = [...store.transactions.filter((txn) => txn.committed || txn.by !== by), ...next];
  const oldest = Math.min(...all.map((txn) => (txn.committed ? Infinity : txn.snapshot)));
  const isNeeded = (version: Version) =>
    version.commit >= versionAt(store, version.key, oldest).commit;
  const transactions = all.filter(({ committed }) => !committed || committed > oldest);
  return { commits: store.commits, versions: store.versions.filter(isNeeded), transactions };
}

/** A read–write antidependency: the two overlap, and the reader has not seen what the writer writes. */
export const misses = (reader: Transaction, writer: Transaction): boolean =>
  reader !== writer &&
  (writer.committed ?? Infinity) > reader.snapshot &&
  (reader.committed ?? Infinity) > writer.snapshot &&
  reader.reads.some((key) => key in writer.writes);

const missedBy = ({ transactions }: Store, txn: Transaction) =>
  transactions.filter((other) => other.committed && misses(txn, other));

/** Whether its commit would complete a dangerous structure: as the pivot in the middle, or as the first of the three. */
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
