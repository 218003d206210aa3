/**
 * Finds the anomalies in a run. It combines the rows that each client received with the store's commits, because a
 * client can't tell whether an unanswered commit took effect. Dirty reads, non-repeatable reads, phantoms, and lost
 * updates are recognized by their definitions (P1, A2, A3, and P4 in Berenson et al. 1995). The serializability checker
 * finds the rest. A row's version is identified by the transaction that wrote it.
 */
import {
  defineChecks,
  isolation,
  nodeSelectors,
  transactionsOf,
  type HistoryOperation,
  type Level,
  type MicroOperation,
  type NodeId,
  type ObservedEvent,
  type StepView,
  type ViolationEvidence,
  type World,
} from "#sdk";
import type { Database } from "./database.ts";
import { describeAnomaly, type logEvents } from "./text.ts";
import type { Answer, TransactionMessage } from "./messages.ts";
import { exists, nameOf, running, type Key, type Txn, type Version } from "./store.ts";

/** A committed transaction, in the form that the checker takes. */
interface Entry extends HistoryOperation {
  readonly input: readonly MicroOperation[];
  readonly name: string;
}

/** The rows that a client's latest transaction has read. */
interface Reads extends Txn {
  /** The last statement whose rows arrived. */
  readonly step: number;
  readonly rows: readonly Version[];
  /** The ID of the event that delivered the first rows. */
  readonly began: number;
  readonly ended: boolean;
}

interface Anomaly extends ViolationEvidence {
  readonly name: string;
  /** The weakest isolation level that forbids it. */
  readonly level: Level;
}

export interface History {
  readonly entries: readonly Entry[];
  /** The ID of the latest commit that has left `entries`. */
  readonly discarded: number;
  /** Describes a transaction that was checked for cycles without all the ones that it overlapped. */
  readonly missed: string | null;
  readonly reads: Readonly<Record<NodeId, Reads>>;
  /** The latest committed version of each row that has been written. */
  readonly latest: Readonly<
    Record<Key, Pick<Version, "writer" | "commit"> & { readonly by: NodeId }>
  >;
  /** The IDs of the versions that the store recently sent before they were committed. */
  readonly uncommitted: readonly string[];
  readonly anomalies: number;
  /** The first anomaly of each kind. */
  readonly first: readonly Anomaly[];
  readonly newest: Anomaly | null;
  /** Each client's first anomaly in its current operation. It becomes `shown` when the operation ends. */
  readonly unshown: readonly Anomaly[];
  readonly shown: Anomaly | null;
}

export const NO_HISTORY: History = {
  entries: [],
  discarded: 0,
  missed: null,
  reads: {},
  latest: {},
  uncommitted: [],
  anomalies: 0,
  first: [],
  newest: null,
  unshown: [],
  shown: null,
};

/** The checker sees this many of the latest transactions, and up to `MAX_KEPT` while an older one is still open. */
const KEPT = 24;
const MAX_KEPT = 200;

const stores = nodeSelectors<Database>("database");
const storeOf = (world: World): Database => stores.getContext(stores.one(world))!;

/** An uncommitted version carries an earlier commit number than the same version has after its commit. */
const versionId = ({ writer, commit }: Version): string => `${writer} ${commit}`;
const isDirty = ({ uncommitted }: History, row: Version) => uncommitted.includes(versionId(row));
const clientOf = (writer: string): NodeId => writer.slice(0, writer.indexOf("."));

/** Where an anomaly appeared: in a transaction of `by`, at this event. */
interface Place {
  readonly by: NodeId;
  readonly event: number;
  readonly world: World;
}

function report(
  history: History,
  anomaly: string,
  level: Level,
  others: readonly NodeId[],
  { by, event, world }: Place,
): History {
  const who = [...new Set([...others, by])];
  const isTested = world.settings.parameters["clients"] !== "doctors";
  const nodes = isTested ? ["tester"] : [...new Set([by, ...who])];
  const found = { ...describeAnomaly(anomaly, who), level, nodes, events: [event] };
  const { first, unshown } = history;
  return {
    ...history,
    anomalies: history.anomalies + 1,
    newest: found,
    first: first.some((other) => other.level === level && other.name === found.name)
      ? first
      : [...first, found],
    unshown: unshown.some((other) => other.nodes[0] === nodes[0]) ? unshown : [...unshown, found],
  };
}

type Rows = Extract<Answer, { type: "Rows" }>;

function afterRowsSent(history: History, { rows, txn }: Rows, _: unknown, world: World): History {
  const open = running(storeOf(world)).map(nameOf);
  const dirty = rows.filter(({ writer }) => writer !== nameOf(txn) && open.includes(writer!));
  if (dirty.length === 0) return history;
  return {
    ...history,
    uncommitted: [...history.uncommitted, ...dirty.map(versionId)].slice(-MAX_KEPT),
  };
}

function afterRowsReceived(
  before: History,
  { rows, txn, step }: Rows,
  { id }: ObservedEvent<"deliver">,
  world: World,
): History {
  const { by, number } = txn;
  const known = before.reads[by];
  const own =
    known && known.number >= number
      ? known
      : { ...txn, step: 0, rows: [], began: id, ended: false };
  // Like the client, ignore duplicates and answers to earlier transactions.
  if (own.number !== number || step !== own.step + 1) return before;
  const reads = { ...before.reads, [by]: { ...own, step, rows: [...own.rows, ...rows] } };
  let history: History = { ...before, reads };
  const place = { by, event: id, world };
  const dirty = rows.find((row) => isDirty(before, row));
  if (dirty) history = report(history, "G1a", "read-committed", [clientOf(dirty.writer!)], place);
  const changes = rows.flatMap((row) => {
    const old = own.rows.find(({ key, writer }) => key === row.key && writer !== row.writer);
    if (!old) return [];
    return exists(old) ? ["internal"] : exists(row) ? ["phantom"] : [];
  });
  if (changes[0]) history = report(history, changes[0], "snapshot-isolation", [], place);
  return history;
}

function entryOf(
  process: string,
  name: string,
  id: number,
  input: readonly MicroOperation[],
): Entry {
  const operation = { id, process, f: "txn", key: null, called: id, returned: id, output: null };
  return { ...operation, input, name, outcome: "ok" };
}

/** Returns stand-ins for the writers that have left the history, but whose versions are still read. */
function earlier(entries: readonly Entry[]): readonly Entry[] {
  const known = new Set<unknown>([null, ...entries.map(({ name }) => name)]);
  const writes = new Map<string, MicroOperation>();
  for (const [, key, writer] of entries.flatMap(({ input }) => input))
    if (!known.has(writer)) writes.set(`${key} ${writer as string}`, ["w", key, writer]);
  return [...writes.values()].map((write, i) => entryOf("", "", -1 - i, [write]));
}

/** Adds a transaction that committed writes to `keys`, and reports any anomaly that it completes. */
function afterCommit(before: History, txn: Txn, keys: readonly Key[], place: Place): History {
  const { by } = txn;
  const name = nameOf(txn);
  const own = before.reads[by]?.number === txn.number ? before.reads[by] : undefined;
  const rows = (own?.rows ?? []).filter(
    (row, i, all) => all.findIndex(({ key }) => key === row.key) === i,
  );
  let history = own
    ? { ...before, reads: { ...before.reads, [by]: { ...own, ended: true } } }
    : before;

  const lost = rows.flatMap(({ key, writer, commit }) => {
    const last = keys.includes(key) ? before.latest[key] : undefined;
    return last && last.writer !== writer && last.commit > commit ? [last.by] : [];
  });
  if (lost.length > 0) history = report(history, "lost update", "snapshot-isolation", lost, place);

  // Each write is preceded by a read of the version that it replaces, which tells the checker the order of versions.
  const writes = keys.flatMap((key): MicroOperation[] => [
    ["r", key, before.latest[key]?.writer ?? null],
    ["w", key, name],
  ]);
  const reads = rows
    .filter((row) => !keys.includes(row.key) && !isDirty(before, row))
    .map(({ key, writer }): MicroOperation => ["r", key, writer]);
  const open = Object.values(before.reads).filter(({ ended }) => !ended);
  const oldest = Math.min(...open.map(({ began }) => began));
  const firstNeeded = before.entries.findIndex(({ id }) => id > oldest);
  const start = firstNeeded < 0 ? before.entries.length : firstNeeded;
  const kept = before.entries.slice(Math.max(0, start - KEPT)).slice(-MAX_KEPT);
  const discarded = before.entries.at(-kept.length - 1)?.id ?? before.discarded;
  history = { ...history, discarded };
  const withEntry = (input: readonly MicroOperation[]) => [
    ...kept,
    entryOf(by, name, place.event, input),
  ];

  // A transaction without other reads can always come last in the serial order.
  if (reads.length === 0) return { ...history, entries: withEntry(writes) };
  const entries = withEntry([...reads, ...writes]);
  const transactions = transactionsOf({ operations: [...earlier(entries), ...entries] });
  const { result, answer } = isolation(transactions, "serializable", { states: 2_000 });
  if (answer !== "no") {
    const missed =
      own!.began < discarded
        ? `a transaction of ${by} overlapped more than ${MAX_KEPT} others, which is too many to search for cycles`
        : history.missed;
    return { ...history, entries, missed };
  }
  const who = entries.filter(({ id }) => result?.ids.includes(id)).map(({ process }) => process);
  const { anomaly = "", level = "serializable" } = result ?? {};
  // Dropping the reads that closed the cycle keeps the checker from finding the same anomaly again.
  return { ...report(history, anomaly, level, who, place), entries: withEntry(writes) };
}

function show(history: History, node: NodeId): History {
  const shown = history.unshown.find(({ nodes }) => nodes[0] === node);
  if (!shown) return history;
  return { ...history, shown, unshown: history.unshown.filter((other) => other !== shown) };
}

const follow = defineChecks<typeof logEvents, TransactionMessage>().defineReducer<History>({
  send: { Rows: afterRowsSent },
  deliver: {
    Rows: afterRowsReceived,
    Committed: (history, _, { node }) => show(history, node),
  },
  log: {
    committed(history, { by, writes }, { id }, world) {
      const { last, commits } = storeOf(world);
      const txn = { by, number: last[by]!.number };
      const keys = Object.keys(writes);
      const version = { by, writer: nameOf(txn), commit: commits };
      return {
        ...afterCommit(history, txn, keys, { by, event: id, world }),
        latest: { ...history.latest, ...Object.fromEntries(keys.map((key) => [key, version])) },
      };
    },
  },
  return(history, { node, id, data }, world) {
    const own = history.reads[node];
    // At a document store, an operation that only reads ends with its last answer, without a commit.
    const onlyRead = data.outcome === "ok" && own?.ended === false && own.number >= data.op;
    return show(
      onlyRead ? afterCommit(history, own, [], { by: node, event: id, world }) : history,
      node,
    );
  },
  crash: (history, { node }) => show(history, node),
  // A wiped store starts over from the initial rows.
  restart: (history, { node, data }) =>
    node === "db" && data.wiped
      ? { ...history, entries: [], latest: {}, uncommitted: [] }
      : history,
});

/** The monitors and the metric track the same history, so each step is analyzed only once. */
const checked = new WeakMap<StepView, readonly [before: History, after: History]>();

/** Returns the history after a step. */
export function followHistory(before: History, step: StepView, world: World): History {
  if (checked.get(step)?.[0] !== before) checked.set(step, [before, follow(before, step, world)]);
  return checked.get(step)![1];
}
