/** SWIM's messages, named as in the paper (Das, Gupta & Motivala 2002, Figure 1 and §4). */
import type { NodeId } from "#sdk";

/** One member's belief about another. `confirm` means confirmed as failed. */
export type Status = "alive" | "suspect" | "confirm";

/** A member's status, with the numbers that order updates about it. */
export interface MemberStatus {
  readonly status: Status;
  /** The number of times that the member has joined. Each new life counts as a new identity. */
  readonly life: number;
  /** Counts its refutations in this life. Only the member itself raises it. */
  readonly incarnation: number;
}

/** A membership update, which is piggybacked on other messages. */
export interface Update extends MemberStatus {
  readonly member: NodeId;
}

/** Asks the receiver for an ack. */
export interface Ping {
  readonly type: "Ping";
  /** The probe's sequence number at the member that started it. */
  readonly seq: number;
  /** The member that requested this ping, or null for the sender's own probe. */
  readonly for: NodeId | null;
  readonly updates: readonly Update[];
}

/** Asks the receiver to ping `target` and forward the ack. */
export interface PingReq {
  readonly type: "PingReq";
  readonly seq: number;
  readonly target: NodeId;
  readonly updates: readonly Update[];
}

/** Reports that a member answered a ping. */
export interface Ack {
  readonly type: "Ack";
  readonly seq: number;
  /** The member that answered. It's the sender, unless a helper is forwarding the ack. */
  readonly of: NodeId;
  /** The member to forward the ack to, or null if it's for the receiver. */
  readonly for: NodeId | null;
  readonly updates: readonly Update[];
}

export type SwimMessage = Ping | PingReq | Ack;
