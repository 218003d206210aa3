/**
 * The messages that three-phase commit adds (BHG ch. 7). Its canCommit and doCommit are two-phase commit's `VoteReq`
 * and `Commit`.
 */
import type { CommitMessage, Tx } from "../two-phase-commit/messages.ts";

/** The coordinator makes attempt 0. Each backup coordinator uses a higher number that is unique to it. */
export interface Attempt {
  readonly tx: Tx;
  readonly attempt: number;
}

/** Says that every participant voted yes. It isn't the decision yet. */
export interface PreCommit extends Attempt {
  readonly type: "PreCommit";
}

/** With quorums, this comes before an abort, just as a pre-commit comes before a commit. */
export interface PreAbort extends Attempt {
  readonly type: "PreAbort";
}

/** The participant has logged the pre-commit or pre-abort. */
export interface PreAck extends Attempt {
  readonly type: "PreAck";
}

/** A backup coordinator takes over and asks for each participant's state. */
export interface StateReq extends Attempt {
  readonly type: "StateReq";
}

/** The state of a prepared participant: it has a pre-commit, a pre-abort, or neither. */
export type Stance = "committable" | "abortable" | "uncertain";

export interface Report {
  readonly stance: Stance;
  /** The attempt that gave it this state; -1 while it is uncertain. */
  readonly accepted: number;
  /** Whether the participant has crashed since it voted, in which case it may have missed messages. */
  readonly restarted: boolean;
}

export interface State extends Attempt, Report {
  readonly type: "State";
}

export type Message = CommitMessage | PreCommit | PreAbort | PreAck | StateReq | State;
