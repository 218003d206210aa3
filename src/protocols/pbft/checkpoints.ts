/** Garbage collection (§4.3). A state that 2f + 1 replicas have signed replaces the log up to that point. */
import type { NodeId } from "#sdk";
import { checkpointText, sign, stateDigest, type Checkpoint, type Stable } from "./messages.ts";
import {
  above,
  acceptsSignature,
  isInWindow,
  multicast,
  quorumOf,
  signersOf,
  type Replica,
  type ReplicaNode,
} from "./state.ts";

export function ownCheckpoint({ id, checkpoints }: Replica, seq: number): Checkpoint {
  const digest = stateDigest(checkpoints[seq]!);
  return { type: "Checkpoint", seq, digest, signature: sign(id, checkpointText(seq, digest)) };
}

export function takeCheckpoint(node: ReplicaNode): void {
  const { checkpoints, executed, service } = node.context;
  node.assign({ checkpoints: { ...checkpoints, [executed]: service } });
  multicast(node, ownCheckpoint(node.context, executed));
  stabilize(node, executed);
}

export function countCheckpoint(node: ReplicaNode, from: NodeId, vote: Checkpoint): void {
  const replica = node.context;
  const { type, seq, digest, signature } = vote;
  if (!isInWindow(replica, seq)) return;
  if (!acceptsSignature(replica, from, checkpointText(seq, digest), signature)) return;
  const ofSeq = { ...replica.checkpointVotes[seq], [from]: { type, seq, digest, signature } };
  node.assign({ checkpointVotes: { ...replica.checkpointVotes, [seq]: ofSeq } });
  stabilize(node, seq);
}

function stabilize(node: ReplicaNode, seq: number): void {
  const replica = node.context;
  const service = replica.checkpoints[seq];
  if (!service) return;
  const own = ownCheckpoint(replica, seq);
  const alike = Object.entries({ ...replica.checkpointVotes[seq], [replica.id]: own })
    .filter(([, { digest }]) => digest === own.digest)
    .map(([id, { signature }]) => [id, signature] as const);
  if (alike.length >= quorumOf(replica))
    adopt(node, { seq, service, signatures: Object.fromEntries(alike) });
}

/** Returns whether 2f + 1 replicas signed exactly this state. The initial state needs no proof. */
export function isProven(replica: Replica, { seq, service, signatures }: Stable): boolean {
  if (seq === 0) return true;
  const text = checkpointText(seq, stateDigest(service));
  return signersOf(replica, text, signatures).length >= quorumOf(replica);
}

/** Discards everything up to a stable checkpoint. A replica that is behind also adopts the checkpoint's state. */
export function adopt(node: ReplicaNode, stable: Stable): void {
  const replica = node.context;
  const { seq, service } = stable;
  if (seq <= replica.stable.seq) return;
  const isBehind = replica.executed < seq;
  node.assign({
    stable,
    log: above(replica.log, seq),
    prepared: above(replica.prepared, seq),
    checkpoints: above(replica.checkpoints, seq),
    done: above(replica.done, seq),
    ...(isBehind && { executed: seq, service }),
    votes: { Prepare: above(replica.votes.Prepare, seq), Commit: above(replica.votes.Commit, seq) },
    checkpointVotes: above(replica.checkpointVotes, seq),
  });
  node.log(isBehind ? "transferred" : "stable", { seq });
}
