/** The messages between the command handlers, the event store, the queue, and the projection. */
import type { ClientReply, ClientRequest } from "#sdk";
import type { Account, AccountEvent } from "./account.ts";

/** A handler's attempts are numbered, and the store's answers repeat the number. */
interface Attempt<T extends string> {
  readonly type: T;
  readonly attempt: number;
}

export type Load = Attempt<"Load">;

/** The latest snapshot, if one is used, and the events after it. */
export interface Stream extends Attempt<"Stream"> {
  readonly snapshot: Account | null;
  readonly events: readonly AccountEvent[];
}

/** The expected version is the one before the event's. */
export interface Append extends Attempt<"Append"> {
  readonly event: AccountEvent;
  /** Whether the event also goes into the outbox. */
  readonly outbox: boolean;
}

export interface Appended extends Attempt<"Appended"> {
  readonly version: number;
}

/** The log is not at the expected version. */
export type Conflict = Attempt<"Conflict">;

export interface Snapshot {
  readonly type: "Snapshot";
  readonly account: Account;
}

export interface Publish {
  readonly type: "Publish";
  readonly events: readonly AccountEvent[];
}

/** The queue has stored a `Publish` that ended with this version. */
export interface Published {
  readonly type: "Published";
  readonly version: number;
}

/** Requests the entries from this offset on, as soon as there are any. Offsets start at 0. */
export interface Fetch {
  readonly type: "Fetch";
  readonly offset: number;
}

export interface Batch {
  readonly type: "Batch";
  readonly offset: number;
  readonly events: readonly AccountEvent[];
}

type StoreMessage = Load | Stream | Append | Appended | Conflict | Snapshot;
type QueueMessage = Publish | Published | Fetch | Batch;
export type Message = StoreMessage | QueueMessage | ClientRequest | ClientReply;

/** The node kinds. The first three have one node each, whose ID is the same as its kind. */
export const STORE = "store";
export const QUEUE = "queue";
export const VIEW = "view";
export const HANDLER = "handler";

/** The maximum number of events in a `Publish` or a `Batch`. */
export const BATCH = 100;
