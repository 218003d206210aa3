/** The messages that replicas exchange in each store. */
import type { NodeId, Operation, Tag, VersionVector } from "#sdk";

/** A replica's copy of one key. Every write has a unique stamp. */
export interface Copy {
  readonly value: unknown;
  readonly stamp: Tag;
}

/** A replica's copies, by key. */
export type Copies = Readonly<Record<string, Copy>>;

// ── Strong and sequential: total order broadcast ──────────────────────────────────────────────────────────────

/** Asks the sequencer to number an operation. */
export interface Submit {
  readonly type: "Submit";
  readonly client: NodeId;
  readonly op: number;
  readonly operation: Operation;
}

/** An operation and its position in the total order, starting at 1. */
export interface Entry {
  readonly index: number;
  /** The replica that answers the client. */
  readonly origin: NodeId;
  readonly client: NodeId;
  readonly op: number;
  readonly operation: Operation;
}

/** Carries one new entry, or all the entries that a replica hasn't acknowledged, in order. */
export interface Ordered {
  readonly type: "Ordered";
  readonly entries: readonly Entry[];
}

/** Acknowledges every entry up to `upTo`. */
export interface Delivered {
  readonly type: "Delivered";
  readonly upTo: number;
}

// ── Causal: causal broadcast ──────────────────────────────────────────────────────────────────────────────────

/** Carries a write from the replica that accepted it, its origin. */
export interface CausalUpdate {
  readonly type: "CausalUpdate";
  readonly origin: NodeId;
  /** The write's position among its origin's writes, starting at 1. */
  readonly number: number;
  /** The write's dependencies: everything that its origin had applied. */
  readonly saw: VersionVector;
  readonly key: string;
  readonly value: unknown;
}

/** Reports the writes that the sender has applied. */
export interface Acknowledge {
  readonly type: "Acknowledge";
  readonly seen: VersionVector;
}

// ── Eventual and weak: gossip ─────────────────────────────────────────────────────────────────────────────────

/** Carries a write to a peer. It's never resent. */
export interface Update {
  readonly type: "Update";
  readonly key: string;
  readonly copy: Copy;
}

/** Starts a round of anti-entropy with all of the sender's copies. */
export interface Compare {
  readonly type: "Compare";
  readonly copies: Copies;
}

/** Answers `Compare` with the copies that are newer at the sender. */
export interface Newer {
  readonly type: "Newer";
  readonly copies: Copies;
}

export type ReplicaMessage =
  | Submit
  | Ordered
  | Delivered
  | CausalUpdate
  | Acknowledge
  | Update
  | Compare
  | Newer;
