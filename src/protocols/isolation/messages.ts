/** A transaction's statements, each of which is one message, and the database's responses. */
import type { NodeId } from "#sdk";
import type { Key, Txn, Values, Version } from "./store.ts";

export type Request =
  | { readonly type: "Read"; readonly keys: readonly Key[] }
  // A predicate read, which asks for every patient in intensive care.
  | { readonly type: "Scan" }
  | { readonly type: "Write"; readonly values: Values }
  | { readonly type: "Commit" }
  // A document store writes and commits in one step, unless the document has changed since `revision`. Null skips the check.
  | { readonly type: "Replace"; readonly values: Values; readonly revision: number | null };

export type Result =
  // A scan's rows include tombstones. Clients ignore them, but they tell the checker which version was read.
  | { readonly type: "Rows"; readonly rows: readonly Version[]; readonly revision: number }
  | { readonly type: "Written" }
  | { readonly type: "Committed" }
  | { readonly type: "Aborted" };

/** The transaction that a message belongs to, and the number of its statement, from 1. */
type StatementId = { readonly txn: Txn; readonly step: number };

export type Statement = Request & StatementId;
export type Answer = Result & StatementId;
export type Rollback = { readonly type: "Rollback"; readonly by: NodeId };
export type TransactionMessage = Statement | Rollback | Answer;
