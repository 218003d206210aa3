/**
 * The messages of two-phase commit, named as in Bernstein, Hadzilacos, and Goodman (1987, §7.4). `Ack` is from Gray
 * (1978).
 */
import type { ClientReply, ClientRequest } from "#sdk";

/** A transaction's number, assigned by the coordinator and displayed as `T3`. */
export type Tx = number;

export type Decision = "commit" | "abort";

/** What a transaction does at every participant: it books one item for a day (-1) or returns one (1). */
export interface Work {
  readonly day: string;
  readonly change: -1 | 1;
}

/** Phase 1: asks for a vote, and includes the work. It's also called "prepare." */
export interface VoteReq extends Work {
  readonly type: "VoteReq";
  readonly tx: Tx;
}

/** The participant is prepared and will follow the coordinator's decision. */
export interface Yes {
  readonly type: "Yes";
  readonly tx: Tx;
}

/** The participant can't do the work and has already aborted. */
export interface No {
  readonly type: "No";
  readonly tx: Tx;
  readonly reason: RejectionReason;
}

/** Why a participant votes no. */
export type RejectionReason =
  | "locked"
  | "sold-out"
  | "nothing-booked"
  | "unwilling"
  | "aborted-before";

/** Phase 2: the decision. A participant that knows it can also send it to a peer that asks. */
export interface Commit {
  readonly type: "Commit";
  readonly tx: Tx;
}

export interface Abort {
  readonly type: "Abort";
  readonly tx: Tx;
}

/** A prepared participant asks for the decision. */
export interface DecisionReq {
  readonly type: "DecisionReq";
  readonly tx: Tx;
}

/** The participant has logged the decision, so the coordinator doesn't have to keep it. */
export interface Ack {
  readonly type: "Ack";
  readonly tx: Tx;
}

export type CoordinatorMessage = Yes | No | Ack | DecisionReq | ClientRequest;
export type ParticipantMessage = VoteReq | Commit | Abort | DecisionReq | ClientRequest;
export type CommitMessage = CoordinatorMessage | ParticipantMessage | ClientReply;

export function decisionMessage(tx: Tx, decision: Decision): Commit | Abort {
  return decision === "commit" ? { type: "Commit", tx } : { type: "Abort", tx };
}
