/** The statements of a transaction, one message each, and what the store answers. */
import type { NodeId } from "#sdk";
import type { Key, Txn, Values, Version } from "./store.ts";

export type Request =
  | { readonly type: "Read"; readonly keys: readonly Key[] }
  | { readonly type: "Write"; readonly values: Values }
  | { readonly type: "Commit" }
  // To a document store: write and commit at once, if the document has not changed since `revision`. Null: in any case.
  | { readonly type: "Replace"; readonly values: Values; readonly revision: number | null };

export type Result =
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
