/**
 * A server's disk writes (Figure 2, "persistent state"). As in a real implementation, each write stores a whole record:
 * the term with the vote, the log, or both.
 */
import type { RaftNode } from "../setup.ts";

export function persistVote(node: RaftNode): void {
  node.persist("currentTerm", "votedFor");
}

export function persistLog(node: RaftNode): void {
  node.persist(...logFields(node));
}

export function persistVoteAndLog(node: RaftNode): void {
  node.persist("currentTerm", "votedFor", ...logFields(node));
}

/** A new snapshot is written together with the log that it shortened. */
function logFields({ context }: RaftNode): readonly ("log" | "snapshot")[] {
  return context.snapshotMoved ? ["log", "snapshot"] : ["log"];
}
