/** The four guarantees as a table: what of a session's past must be where it reads next, or where it writes next. */
import { join, ruleOn, type Settings, type VersionVector } from "#sdk";

type Access = "read" | "write";

export interface Guarantee {
  /** Its rule, its promise and its name. */
  readonly id: string;
  /** What the session has done before. */
  readonly past: Access;
  /** What it does now. */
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

const GUARANTEES = [READ_YOUR_WRITES, MONOTONIC_READS, WRITES_FOLLOW_READS, MONOTONIC_WRITES];

/** What a session remembers: two version vectors. */
export interface Session extends Pick<Settings, "rules"> {
  /** Its read vector: what the servers had seen that have answered its reads. */
  readonly read: VersionVector;
  /** Its write vector: its own writes. */
  readonly write: VersionVector;
}

/** What a server must have seen to do this for the session. */
export function needs(session: Session, now: string): VersionVector {
  return GUARANTEES.filter((guarantee) => guarantee.now === now && ruleOn(session, guarantee.id))
    .map(({ past }) => session[past])
    .reduce(join, {});
}
