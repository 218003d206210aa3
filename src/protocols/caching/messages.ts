/** What web servers, cache and database say to each other. All of it is about one key. */
import type { NodeId } from "#sdk";

/** A lease is the cache's monotonic time at the miss, made unique. So it says also how old the value may be that it brings. */
export type Lease = number;

/** A value as the database had it. `version` counts the database's writes; null: the database has not seen it yet. */
export interface Copy {
  readonly value: unknown;
  readonly version: number | null;
}

/** `op` is the number of the operation that a message is about. */
type OperationMessage<T, Fields = unknown> = Readonly<{ type: T; op: number } & Fields>;

export type Get = OperationMessage<"Get">;
/** Not there: load it from the database. */
export type Miss = OperationMessage<"Miss", { lease: Lease }>;
/** Puts into the cache what was loaded. */
export type Set = OperationMessage<"Set", Copy & { lease: Lease }>;
export type Delete = OperationMessage<"Delete">;
/** A write that goes through the cache. */
export type Put = OperationMessage<"Put", { value: unknown }>;
export type Query = OperationMessage<"Query">;
export type Row = OperationMessage<"Row", Copy>;
/** `by` has numbered it: a web server, or the cache for a flush. `lease`: when the cache got the write; 0 if it did not. */
export type Update = OperationMessage<"Update", { value: unknown; by: NodeId; lease: Lease }>;
/** The row after an update. It repeats `by` and `lease`, so that the cache need not remember them. */
export type Updated = OperationMessage<"Updated", Omit<Update, "type"> & { version: number }>;

export type FromWeb = Get | Set | Delete | Put | Query | Update;
type Stored = OperationMessage<"Stored", Pick<Copy, "version">>;
export type FromCache =
  | OperationMessage<"Hit", Copy>
  | Miss
  | OperationMessage<"Wait">
  | OperationMessage<"Deleted">
  | Stored
  | Update;
export type CachingMessage = FromWeb | FromCache | Row | Updated;

export const KEY = "menu";

/** Off: a write leaves the old copy in the cache. */
export const INVALIDATE = "invalidate-after-write";
/** Off: all who miss load the same value. */
export const SINGLE_FLIGHT = "single-flight";
/** Off: the cache takes a value also after it was deleted. */
export const LEASE = "lease";
