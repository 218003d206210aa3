/** What command handlers, the event store, the queue and the projection say to each other. */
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
  /** The event goes into the outbox, too. */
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

/** “Send me what stands from this place on, as soon as there is something.” Places count from 0. */
export interface Fetch {
  readonly type: "Fetch";
  readonly offset: number;
}

export interface Batch {
  readonly type: "Batch";
  readonly offset: number;
  readonly events: readonly AccountEvent[];
}

type OfStore = Load | Stream | Append | Appended | Conflict | Snapshot;
type OfQueue = Publish | Published | Fetch | Batch;
export type Message = OfStore | OfQueue | ClientRequest | ClientReply;

/** The nodes that there is one of. Each is its own kind. */
export const STORE = "store";
export const QUEUE = "queue";
export const VIEW = "view";
export const HANDLER = "handler";

/** At most so many events travel in a `Publish` or a `Batch`. */
export const BATCH = 100;
