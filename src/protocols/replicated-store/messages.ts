/** The store's messages (Attiya, Bar-Noy, and Dolev 1995; DeCandia 2007; Alsberg and Day 1976). */
import type { NodeId, Outcome, Siblings, Tag, VersionVector } from "#sdk";

/** The two guarantees that the store aims for, out of consistency, availability, and partition tolerance. */
export type Mode = "CP" | "AP" | "CA";

/** A client's read. Clients number their operations so that replicas can detect duplicates. */
export interface Read {
  readonly type: "Read";
  readonly op: number;
  readonly key: string;
}

export interface Write {
  readonly type: "Write";
  readonly op: number;
  readonly key: string;
  readonly value: unknown;
  /** The versions that the client has read, which this write may replace (DeCandia 2007, section 4.4). */
  readonly context: VersionVector;
}

/** How an operation ended, as its coordinator knows it. */
export interface Result {
  readonly outcome: Outcome;
  /** What was read or written; null when the key was never written, or nothing is known. */
  readonly value: unknown;
  /** The value's place in the total order of writes. */
  readonly tag: Tag | null;
  /** All values that were found side by side, when there were several. */
  readonly siblings?: readonly unknown[];
  /** Covers the versions in this result and all the versions that they replaced. */
  readonly context: VersionVector;
  readonly coordinator: NodeId;
  readonly mode: Mode;
  /** The reason why the operation didn't succeed. */
  readonly reason?: string;
}

export interface Reply {
  readonly type: "Reply";
  readonly op: number;
  readonly result: Result;
}

/** Identifies a client's operation in messages between replicas. */
export interface Ticket {
  readonly client: NodeId;
  readonly op: number;
}

/** Asks for a replica's versions of a key. This is the first phase in CP mode. */
export interface Query extends Ticket {
  readonly type: "Query";
  readonly key: string;
}

export interface QueryReply extends Ticket {
  readonly type: "QueryReply";
  readonly versions: Siblings;
}

/** Asks a replica to write versions to disk. This is the second phase in CP mode, and a write in CA mode. */
export interface Store extends Ticket {
  readonly type: "Store";
  readonly key: string;
  readonly versions: Siblings;
}

export interface StoreReply extends Ticket {
  readonly type: "StoreReply";
}

/** AP: a replica's versions of a key, sent after its client has been answered. */
export interface Replicate {
  readonly type: "Replicate";
  readonly key: string;
  readonly versions: Siblings;
}

/** Lists the versions that arrived, so that the sender keeps its hint if it has newer ones by now. */
export interface Ack {
  readonly type: "Ack";
  readonly key: string;
  readonly tags: readonly Tag[];
}

/** Passes a client's request to the primary in CA mode. */
export interface Forward extends Ticket {
  readonly type: "Forward";
  readonly f: "read" | "write";
  readonly key: string;
  readonly value: unknown;
  readonly context: VersionVector;
}

export interface ForwardReply extends Ticket {
  readonly type: "ForwardReply";
  readonly result: Result;
}

/** Tells the other replicas in CA mode that the sender is running. */
export interface Heartbeat {
  readonly type: "Heartbeat";
}

/** Carries all of a primary's data to its view, when it takes over or the view changes. */
export interface Sync {
  readonly type: "Sync";
  readonly round: number;
  readonly copies: Copies;
}

export interface SyncReply {
  readonly type: "SyncReply";
  readonly round: number;
  readonly copies: Copies;
}

/** A replica's versions of every key. */
export type Copies = Readonly<Record<string, Siblings>>;

export type ClientMessage = Read | Write;
export type ReplicaMessage =
  | ClientMessage
  | Query
  | QueryReply
  | Store
  | StoreReply
  | Replicate
  | Ack
  | Forward
  | ForwardReply
  | Heartbeat
  | Sync
  | SyncReply;
export type StoreMessage = ReplicaMessage | Reply;
