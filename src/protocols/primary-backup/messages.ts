/**
 * The messages of primary-backup replication. Updates follow Alsberg and Day (1976), who leave failover open. Here
 * an operator runs it, as in typical MySQL and PostgreSQL deployments.
 */
import type { ClientReply, ClientRequest, NodeId } from "#sdk";

/** Numbers the primaries, starting at 1. Each failover starts a new epoch. */
export type Epoch = number;

/** A write in the log. */
export interface Entry {
  /** The epoch in which a primary accepted it. */
  readonly epoch: Epoch;
  /** The client and its request number, which together identify a retry. */
  readonly client: NodeId;
  readonly op: number;
  readonly key: string;
  readonly value: unknown;
}

/**
 * Tells a backup to store `entries` after the first `previous` ones. If `previous` is 0, this is the whole log, and
 * a backup that's joining the epoch replaces its own log with it.
 */
export interface Update {
  readonly type: "Update";
  readonly epoch: Epoch;
  readonly previous: number;
  readonly entries: readonly Entry[];
  /** The application's state after the first `previous` entries. It's sent if the primary has compacted them. */
  readonly snapshot?: unknown;
}

/** Reports how many entries a backup holds. A `length` of -1 asks for the whole log. */
export interface UpdateAck {
  readonly type: "UpdateAck";
  readonly epoch: Epoch;
  readonly length: number;
}

/** Rejects an update because the backup has seen this newer epoch. */
export interface Refused {
  readonly type: "Refused";
  readonly epoch: Epoch;
}

/** The operator's health check, which also names the current primary. */
export interface Ping {
  readonly type: "Ping";
  readonly epoch: Epoch;
  readonly primary: NodeId;
}

export interface Pong {
  readonly type: "Pong";
  readonly epoch: Epoch;
  /** Whether the sender is that epoch's primary. */
  readonly primary: boolean;
}

/** Starts an epoch. The receiver must reject updates from older epochs and report its log. */
export interface Seal {
  readonly type: "Seal";
  readonly epoch: Epoch;
}

/** Confirms a `Seal` and reports the sender's log. */
export interface Sealed extends LogPosition {
  readonly type: "Sealed";
  readonly epoch: Epoch;
}

/** How complete a log is. */
export interface LogPosition {
  /** The latest epoch in which the log was synced with a primary. */
  readonly synced: Epoch;
  readonly length: number;
}

/** Announces the new primary. */
export interface Promote {
  readonly type: "Promote";
  readonly epoch: Epoch;
  readonly primary: NodeId;
}

export type ServerMessage = Update | UpdateAck | Refused | Ping | Seal | Promote | ClientRequest;
export type OperatorMessage = Pong | Sealed | ClientRequest;
export type ReplicationMessage = ServerMessage | OperatorMessage | ClientReply;
