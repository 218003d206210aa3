/**
 * What three-phase commit adds to the messages of two-phase commit (BHG ch. 7). Its canCommit is their `VoteReq`, its doCommit
 * their `Commit`.
 */
import type { CommitMessage, Tx } from "../two-phase-commit/messages.ts";

/** The coordinator makes attempt 0. Each backup coordinator takes a higher number, which nobody else can take. */
export interface Attempt {
  readonly tx: Tx;
  readonly attempt: number;
}

/** “All have voted Yes.” It is not the decision yet. */
export interface PreCommit extends Attempt {
  readonly type: "PreCommit";
}

/** With quorums, an abort is announced beforehand, too. */
export interface PreAbort extends Attempt {
  readonly type: "PreAbort";
}

/** “Your pre-commit, or pre-abort, is on my disk.” */
export interface PreAck extends Attempt {
  readonly type: "PreAck";
}

/** A backup coordinator takes over: “What is your state?” */
export interface StateReq extends Attempt {
  readonly type: "StateReq";
}

/** The state of a prepared participant: it has a pre-commit, a pre-abort, or neither. */
export type Stance = "committable" | "abortable" | "uncertain";

export interface Report {
  readonly stance: Stance;
  /** The attempt that gave it this state; -1 while it is uncertain. */
  readonly accepted: number;
  /** It has crashed since it voted, and may have missed something. */
  readonly restarted: boolean;
}

export interface State extends Attempt, Report {
  readonly type: "State";
}

export type Message = CommitMessage | PreCommit | PreAbort | PreAck | StateReq | State;
