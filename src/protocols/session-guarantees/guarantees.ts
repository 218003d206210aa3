/**
 * The four guarantees, as a table of which past operations a server must have before a session's next read or write.
 */
import { join, ruleOn, type Settings, type VersionVector } from "#sdk";

type Access = "read" | "write";

export interface Guarantee {
  /** The ID of both the rule and the invariant. */
  readonly id: string;
  /** The kind of earlier operation that the server must have seen. */
  readonly past: Access;
  /** The kind of operation that has to wait for it. */
  readonly now: Access;
}

export const READ_YOUR_WRITES: Guarantee = { id: "read-your-writes", past: "write", now: "read" };
export const MONOTONIC_READS: Guarantee = { id: "monotonic-reads", past: "read", now: "read" };
export const WRITES_FOLLOW_READS: Guarantee = {
  id: "writes-follow-reads",
  past: "read",
  now: "write",
};
export const MONOTONIC_WRITES: Guarantee = { id: "monotonic-writes", past: "write", now: "write" };

export const GUARANTEES = [
  READ_YOUR_WRITES,
  MONOTONIC_READS,
  WRITES_FOLLOW_READS,
  MONOTONIC_WRITES,
];

/** A session's state, which is two version vectors. */
export interface Session extends Pick<Settings, "rules"> {
  /** The read vector: the maximum of the vectors of the servers that answered the session's reads. */
  readonly read: VersionVector;
  /** The write vector: the session's own writes. */
  readonly write: VersionVector;
}

/** Returns the vector that a server must cover before it runs an operation of type `now` for the session. */
export function needs(session: Session, now: string): VersionVector {
  return GUARANTEES.filter((guarantee) => guarantee.now === now && ruleOn(session, guarantee.id))
    .map(({ past }) => session[past])
    .reduce(join, {});
}
