/** The messages of single-decree Paxos (Lamport, “Paxos Made Simple,” 2001, §2.2 and §2.3). */

/** A proposal number, or 0 for none. No two proposers share one. */
export type Ballot = number;

/** A value and the ballot with which it was proposed. */
export interface Proposal {
  readonly number: Ballot;
  readonly value: string;
}

/** Phase 1a: “Promise to accept nothing with a lower number, and tell me the highest that you have accepted.” */
export interface Prepare {
  readonly type: "Prepare";
  readonly number: Ballot;
}

/** Phase 1b: the promise, with the highest-numbered proposal that the sender has accepted. */
export interface Promised {
  readonly type: "Promise";
  readonly number: Ballot;
  readonly accepted: Proposal | null;
}

/** Phase 2a: “Accept this proposal.” */
export interface Accept extends Proposal {
  readonly type: "Accept";
}

/** Phase 2b: reports an acceptance to the proposer and every learner. It is also the reply to `Ask`. */
export interface Accepted extends Proposal {
  readonly type: "Accepted";
}

/** Rejects ballot `number`, because the sender has promised the higher ballot `promised` (§2.2). */
export interface Nack {
  readonly type: "Nack";
  readonly number: Ballot;
  readonly promised: Ballot;
}

/** A learner that may have missed something: “What have you accepted?” (§2.3) */
export interface Ask {
  readonly type: "Ask";
}

export type PaxosMessage = Prepare | Promised | Accept | Accepted | Nack | Ask;
