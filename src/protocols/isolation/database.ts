/**
 * The database node. It answers each statement immediately and never blocks, so a transaction finds out at commit time
 * whether it succeeded. Committed data is on disk, and a crash rolls back every running transaction.
 */
import {
  protocol,
  ruleOn,
  type NodeId,
  type ProtocolNode,
  type Received,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import type { Answer, Result, Rollback, Statement } from "./messages.ts";
import {
  documentOf,
  hasDocuments,
  ICU,
  INITIAL,
  isAtLeast,
  isRepeatableRead,
  RULES,
} from "./settings.ts";
import * as store from "./store.ts";

export interface Database extends store.Store, Settings {
  /** Each client's latest transaction and whether it committed, which is enough to answer a duplicate statement. */
  readonly last: Readonly<Record<NodeId, { readonly number: number; readonly committed: boolean }>>;
}

type DatabaseNode = ProtocolNode<Answer, typeof logEvents, Database>;

/**
 * Commits the transaction, or aborts it if it conflicts with another one.
 * @param since - The latest commit that its writes may overwrite, or null to allow any.
 */
function commitOrAbort(node: DatabaseNode, txn: store.Transaction, since: number | null): Result {
  const db = node.context;
  const { by, writes } = txn;
  const keys = Object.keys(writes).flatMap((key) => documentOf(key, db));
  const isLate = since !== null && keys.some((key) => store.versionAt(db, key).commit > since);
  const checks = isAtLeast(db, "serializable") && ruleOn(db, RULES.serializable);
  const isInvalid = store.failsValidation(db, txn);
  if (isLate || isInvalid || (checks && store.isDangerous(db, txn))) {
    node.assign(store.update(db, by));
    const reason = isLate ? "late" : isInvalid ? "invalid" : "dangerous";
    node.log(hasDocuments(db) ? "refused" : reason, { by });
    return { type: "Aborted" };
  }
  node.assign(store.commit(db, txn));
  node.log("committed", { by, writes });
  return { type: "Committed" };
}

function execute(node: DatabaseNode, txn: store.Transaction, statement: Statement): Result {
  const db = node.context;
  const { by } = txn;
  if (statement.type === "Commit")
    return commitOrAbort(node, txn, ruleOn(db, RULES.firstCommitterWins) ? txn.snapshot : null);
  if (statement.type === "Replace")
    return commitOrAbort(node, { ...txn, writes: statement.values }, statement.revision);
  if (statement.type === "Write") {
    const writes = statement.values;
    node.assign(store.update(db, by, { ...txn, writes: { ...txn.writes, ...writes } }));
    node.log("wrote", { by, writes });
    return { type: "Written" };
  }
  const keys = statement.type === "Scan" ? Object.keys(ICU) : statement.keys;
  const rows = keys.map((key) => store.read(db, txn, key, !isAtLeast(db, "read-committed")));
  const seen = isRepeatableRead(db) ? [...txn.seen, ...rows] : [];
  if (!hasDocuments(db))
    node.assign(store.update(db, by, { ...txn, reads: [...txn.reads, ...keys], seen }));
  node.log("read", { by, rows: store.valuesOf(rows.filter(store.exists)) });
  return { type: "Rows", rows, revision: db.commits };
}

/** Returns the transaction that a statement begins or continues, or undefined if it has ended or was lost in a crash. */
function transactionOf(db: Database, { txn, step }: Statement): store.Transaction | undefined {
  const last = db.last[txn.by];
  const isNew = txn.number !== last?.number;
  const snapshot = isAtLeast(db, "snapshot-isolation") ? db.commits : Infinity;
  // In a document store each statement stands alone.
  const begins = hasDocuments(db) ? isNew || !last.committed : isNew && step === 1;
  if (begins) return { ...txn, snapshot, reads: [], seen: [], writes: {} };
  return store.running(db).find(({ by, number }) => by === txn.by && number === txn.number);
}

const { machine, action } = protocol<Answer, typeof logEvents, Database, Statement | Rollback>()({
  initialContext: ({ settings }) => ({
    ...settings,
    commits: 0,
    versions: store.versionsOf({ ...INITIAL, ...ICU }, null, 0),
    last: {},
    transactions: [],
  }),
  durable: ["commits", "versions", "last"],
  guards: {
    "is not outdated": ({ last }, { txn }: Statement) => txn.number >= (last[txn.by]?.number ?? 0),
    "has an open transaction": (db, { by }: Rollback) =>
      store.running(db).some((txn) => txn.by === by),
    "transactions are running": (db) => store.running(db).length > 0,
    "none is running": (db) => store.running(db).length === 0,
  },
});

const answer = action((node, statement: Received<Statement>) => {
  const { txn, step } = statement;
  const { by, number } = txn;
  const { last } = node.context;
  // Every statement costs one disk write, even a read.
  node.persist();
  const open = transactionOf(node.context, statement);
  const hasCommitted = last[by]?.number === number && last[by].committed;
  const result: Result = open
    ? execute(node, open, statement)
    : { type: hasCommitted ? "Committed" : "Aborted" };
  node.assign({ last: { ...last, [by]: { number, committed: result.type === "Committed" } } });
  node.reply({ ...result, txn, step });
});
const served = { guard: "is not outdated", actions: answer } as const;

const rollBack = action((node, { by }: Rollback) => {
  // A rollback only discards old versions, and it's harmless if a crash brings them back.
  node.assign(store.update(node.context, by), { persist: false });
  node.log("rolled-back", { by });
});

export const database = machine({
  id: "database",
  on: {
    Read: served,
    Scan: served,
    Write: served,
    Replace: served,
    Commit: served,
    Rollback: { guard: "has an open transaction", actions: rollBack },
  },
  initial: "idle",
  states: {
    idle: { always: { guard: "transactions are running", target: "busy" } },
    busy: { always: { guard: "none is running", target: "idle" } },
  },
});
