/**
 * The messages among the servers and their shared disk. Every disk request carries its sender's epoch as a fencing
 * token.
 */
import type { ClientReply, ClientRequest, NodeId } from "#sdk";

/** Numbers the primaries, starting at 1. */
export type Epoch = number;

/** Identifies a client's operation and the epoch of the primary that accepted it. */
interface Ticket {
  readonly epoch: Epoch;
  readonly client: NodeId;
  readonly op: number;
}

/** A write that's stored on the disk. */
export interface Entry extends Ticket {
  /** The server that wrote it there. */
  readonly writer: NodeId;
  readonly key: string;
  readonly value: unknown;
}

/** The disk's blocks, in order. An unwritten block is null. */
export type Blocks = readonly (Entry | null)[];

/** Tells the standbys that the primary is running. */
export interface Heartbeat {
  readonly type: "Heartbeat";
  readonly epoch: Epoch;
}

/** Asks for a vote to become the primary for this epoch. */
export interface VoteRequest {
  readonly type: "VoteRequest";
  readonly epoch: Epoch;
}

export interface Vote {
  readonly type: "Vote";
  readonly epoch: Epoch;
}

/** Refuses a vote, because the sender hears a primary or has already voted in this epoch or a later one. */
export interface NoVote {
  readonly type: "NoVote";
  readonly epoch: Epoch;
  /** The latest epoch in which the sender voted. */
  readonly voted: Epoch;
  /** The primary that the sender hears, if any. */
  readonly hears: NodeId | null;
}

/** Tells the disk about a new epoch and asks for its contents. */
export interface Claim {
  readonly type: "Claim";
  readonly epoch: Epoch;
}

export interface Claimed {
  readonly type: "Claimed";
  readonly epoch: Epoch;
  readonly blocks: Blocks;
}

/** Writes a value to a block. Blocks are numbered from 0. */
export interface Write extends Ticket {
  readonly type: "Write";
  readonly block: number;
  readonly key: string;
  readonly value: unknown;
}

export interface Written extends Ticket {
  readonly type: "Written";
}

export interface Read extends Ticket {
  readonly type: "Read";
  readonly key: string;
}

export interface Value extends Ticket {
  readonly type: "Value";
  readonly value: unknown;
}

/** Rejects a request because the disk has seen a higher epoch. */
export interface Fenced {
  readonly type: "Fenced";
  /** The epoch that was refused. */
  readonly epoch: Epoch;
  readonly highest: Epoch;
}

export type DiskRequest = Claim | Write | Read;
export type DiskAnswer = Claimed | Written | Value | Fenced;
export type ServerMessage = Heartbeat | VoteRequest | Vote | NoVote | DiskAnswer | ClientRequest;
export type FailoverMessage = ServerMessage | DiskRequest | ClientReply;
