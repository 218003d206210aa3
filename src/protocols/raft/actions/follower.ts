/** A server's actions when a leader sends it entries or a snapshot (Ongaro & Ousterhout 2014, §5.3, §7). */
import type { Received } from "#sdk";
import type { AppendEntries, InstallSnapshot, Replication } from "../messages.ts";
import { appendEntriesReply, followLeader } from "../replication.ts";
import { action } from "../setup.ts";
import { followSnapshot, installSnapshotReply } from "../snapshots.ts";
import { persistLog, persistVoteAndLog } from "./disk.ts";

/** Handles the most common message, a heartbeat that changes neither the log nor the commit index. */
export const acknowledgeHeartbeat = action((node, message: AppendEntries) => {
  node.assign({ lastHeard: node.monotonic });
  node.restartTimer("electionTimeout");
  node.reply(appendEntriesReply(node.context, message));
});

/** Handles entries from the leader that this server already follows. */
export const appendEntries = action((node, message: Received<AppendEntries>) => {
  node.assign(followLeader(node.context, message));
  persistLog(node);
  node.reply(appendEntriesReply(node.context, message));
});

/** Handles the first entries from a leader, whose term may be new to this server. */
export const followNewLeader = action((node, message: Received<AppendEntries>) => {
  node.assign(followLeader(node.context, message));
  persistVoteAndLog(node);
  node.reply(appendEntriesReply(node.context, message));
});

export const installSnapshot = action((node, message: Received<InstallSnapshot>) => {
  node.assign(followSnapshot(node.context, message));
  persistVoteAndLog(node);
  node.reply(installSnapshotReply(node.context, message));
  const index = message.snapshot.lastIncludedIndex;
  if (node.context.snapshotMoved) node.log("snapshot-installed", { leader: message.from, index });
});

/** Replies with the current term, which makes the stale leader step down (§5.1). */
export const rejectStaleLeader = action((node, { type, from, term }: Received<Replication>) => {
  const ownTerm = node.context.currentTerm;
  node.reply(
    type === "AppendEntries"
      ? { type: "AppendEntriesReply", term: ownTerm, success: false, index: 0, conflictTerm: 0 }
      : { type: "InstallSnapshotReply", term: ownTerm, index: 0 },
  );
  node.log("stale-leader", { leader: from, term, ownTerm });
});

export const logNewLeader = action((node, { from: leader, term }: Received<Replication>) =>
  node.log("leader-recognised", { leader, term }),
);

/** Logs a snapshot if the previous action took one. Leaders use this action too. */
export const logNewSnapshot = action((node) => {
  const { snapshotMoved, snapshot } = node.context;
  if (!snapshotMoved || !snapshot) return;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  node.log("snapshot-taken", { index, term });
});
