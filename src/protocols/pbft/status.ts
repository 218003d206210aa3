/** Retransmission. A replica that is stuck reports its progress, and the others resend the messages that it lacks. */
import type { NodeId } from "#sdk";
import { ownCheckpoint } from "./checkpoints.ts";
import type { Status } from "./messages.ts";
import { ownVote } from "./ordering.ts";
import { isChanging, isPrimary, type Replica, type ReplicaNode } from "./state.ts";
import { ownViewChange } from "./view-change.ts";

export function statusOf(replica: Replica): Status {
  return {
    type: "Status",
    view: replica.view,
    changing: isChanging(replica),
    stable: replica.stable.seq,
    committed: Object.values(replica.log)
      .filter(({ phase }) => phase === "committed")
      .map(({ prePrepare }) => prePrepare.seq),
  };
}

export function repeatFor(node: ReplicaNode, to: NodeId, status: Status): void {
  const replica = node.context;
  const { stable, view, newView } = replica;
  if (stable.seq > status.stable) node.send(to, { type: "State", stable });
  for (const seq of Object.keys(replica.checkpoints).map(Number))
    if (seq > status.stable) node.send(to, ownCheckpoint(replica, seq));
  if (status.view > view) return;
  if (isChanging(replica)) return node.send(to, ownViewChange(replica));
  const isOutside = status.view < view || status.changing;
  if (isOutside && newView) node.send(to, newView);
  for (const slot of Object.values(replica.log)) {
    const { seq } = slot.prePrepare;
    if (seq <= status.stable || (!isOutside && status.committed.includes(seq))) continue;
    node.send(to, isPrimary(replica) ? slot.prePrepare : ownVote(replica, "Prepare", slot));
    if (slot.phase !== "pre-prepared") node.send(to, ownVote(replica, "Commit", slot));
  }
}
