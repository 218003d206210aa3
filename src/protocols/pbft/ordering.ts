/** The normal case (§4.2): a request is pre-prepared, prepared, committed and executed. */
import { ruleOn, type NodeId } from "#sdk";
import { takeCheckpoint } from "./checkpoints.ts";
import {
  assignmentText,
  digestOf,
  nameOf,
  prePrepareOf,
  voteOf,
  type PrePrepare,
  type Reply,
  type Request,
  type Signatures,
  type Vote,
} from "./messages.ts";
import {
  acceptsSignature,
  CHECKPOINT_PERIOD,
  COMMIT_QUORUM,
  isChanging,
  isInWindow,
  isPrimary,
  multicast,
  PREPARE_QUORUM,
  primaryOf,
  quorumOf,
  type Replica,
  type ReplicaNode,
  type Slot,
} from "./state.ts";

/** Returns whether the request has its client's signature. */
export const isAuthentic = (replica: Replica, request: Request | null): boolean =>
  request === null ||
  acceptsSignature(replica, request.client, digestOf(request), request.signature);

export const isExecuted = ({ service }: Replica, { client, op }: Request): boolean =>
  op <= (service.replies[client]?.op ?? -1);

export const isPending = ({ pending }: Replica, { client, op }: Request): boolean =>
  pending.some((other) => other.client === client && other.op >= op);

/** Adds a request to those that the replica is waiting to execute. */
export function awaitRequest(node: ReplicaNode, request: Request): void {
  const replica = node.context;
  if (isExecuted(replica, request) || isPending(replica, request)) return;
  const { type, client, op, operation, signature } = request;
  const others = replica.pending.filter((other) => other.client !== client);
  node.assign({ pending: [...others, { type, client, op, operation, signature }] });
}

/** The primary gives each waiting request the next sequence number. */
export function assignSequenceNumbers(node: ReplicaNode): void {
  if (!isPrimary(node.context)) return;
  for (const request of node.context.pending) {
    const replica = node.context;
    if (replica.held.includes(request.client)) continue;
    const [slots, digest] = [Object.values(replica.log), digestOf(request)];
    const seq = (slots.at(-1)?.prePrepare.seq ?? replica.stable.seq) + 1;
    if (!isInWindow(replica, seq) || slots.some((slot) => slot.digest === digest)) continue;
    const prePrepare = prePrepareOf(replica.id, { view: replica.view, seq, request });
    node.log("assigned", { seq, request: nameOf(digest) });
    multicast(node, prePrepare);
    accept(node, prePrepare);
  }
}

/** Logs a pre-prepare. A backup also sends its prepare to the other replicas. */
export function accept(
  node: ReplicaNode,
  { type, view, seq, request, signature }: PrePrepare,
): void {
  const replica = node.context;
  const prePrepare = { type, view, seq, request, signature };
  const slot: Slot = { prePrepare, digest: digestOf(request), phase: "pre-prepared" };
  node.assign({ log: { ...replica.log, [seq]: slot } });
  if (request) awaitRequest(node, request);
  if (!isPrimary(replica)) multicast(node, ownVote(replica, "Prepare", slot));
  advance(node, seq);
}

export const ownVote = ({ id }: Replica, type: Vote["type"], { prePrepare, digest }: Slot): Vote =>
  voteOf(id, { type, view: prePrepare.view, seq: prePrepare.seq, digest });

/** Records a vote, even for a view that the replica hasn't entered yet. */
export function count(node: ReplicaNode, from: NodeId, vote: Vote): void {
  const replica = node.context;
  const { type, view, seq, digest, signature } = vote;
  const heard = replica.votes[type][seq];
  if (!isInWindow(replica, seq) || view < replica.view || view <= (heard?.[from]?.view ?? -1))
    return;
  if (!acceptsSignature(replica, from, assignmentText(view, seq, digest), signature)) return;
  const ofSeq = { ...heard, [from]: { type, view, seq, digest, signature } };
  node.assign({ votes: { ...replica.votes, [type]: { ...replica.votes[type], [seq]: ofSeq } } });
  advance(node, seq);
}

/** Returns the replicas, including this one, whose votes match a slot's pre-prepare. The primary sends no prepare. */
export function matching(replica: Replica, type: Vote["type"], slot: Slot): NodeId[] {
  const { view, seq } = slot.prePrepare;
  const heard = replica.votes[type][seq];
  return replica.replicas.filter((id) => {
    if (type === "Prepare" && id === primaryOf(replica, view)) return false;
    if (id === replica.id) return type === "Prepare" || slot.phase !== "pre-prepared";
    return heard?.[id]?.view === view && heard[id].digest === slot.digest;
  });
}

/** Returns the slot's prepared certificate, unless the replica has none, or only one from an earlier view. */
export function certificateOf({ prepared }: Replica, { prePrepare, digest }: Slot) {
  const found = prepared[prePrepare.seq];
  return found?.view === prePrepare.view && digestOf(found.request) === digest ? found : null;
}

/** Returns the votes to show for a phase. A finished phase keeps its votes, even if they're no longer in memory. */
export function counted(replica: Replica, type: Vote["type"], slot: Slot): readonly NodeId[] {
  if (type === "Commit") return slot.committedBy ?? matching(replica, type, slot);
  const certificate = certificateOf(replica, slot);
  if (!certificate) return matching(replica, type, slot);
  const primary = primaryOf(replica, certificate.view);
  return Object.keys(certificate.signatures).filter((id) => id !== primary);
}

/** Returns the number of matching votes required: 2f prepares or 2f + 1 commits. */
export function needed(replica: Replica, type: Vote["type"]): number {
  if (type === "Commit") return ruleOn(replica, COMMIT_QUORUM) ? quorumOf(replica) : 0;
  return ruleOn(replica, PREPARE_QUORUM) ? quorumOf(replica) - 1 : 0;
}

function advance(node: ReplicaNode, seq: number): void {
  const replica = node.context;
  let slot = replica.log[seq];
  if (!slot || isChanging(replica)) return;
  if (slot.phase === "pre-prepared") {
    const backups = matching(replica, "Prepare", slot);
    if (backups.length < needed(replica, "Prepare")) return;
    const { view, request } = slot.prePrepare;
    const signatures = signaturesOf(replica, slot, backups);
    slot = { ...slot, phase: "prepared" };
    node.assign({
      log: { ...replica.log, [seq]: slot },
      prepared: { ...replica.prepared, [seq]: { view, seq, request, signatures } },
    });
    node.log("prepared", { seq, request: nameOf(slot.digest), digest: slot.digest, view });
    multicast(node, ownVote(replica, "Commit", slot));
  }
  if (slot.phase === "committed") return;
  const committedBy = matching(replica, "Commit", slot);
  if (committedBy.length < needed(replica, "Commit")) return;
  node.assign({
    log: { ...node.context.log, [seq]: { ...slot, phase: "committed", committedBy } },
  });
}

function signaturesOf(replica: Replica, slot: Slot, backups: readonly NodeId[]): Signatures {
  const { view, seq, signature } = slot.prePrepare;
  const prepareOf = (id: NodeId): Vote =>
    id === replica.id ? ownVote(replica, "Prepare", slot) : replica.votes.Prepare[seq]![id]!;
  return {
    [primaryOf(replica, view)]: signature,
    ...Object.fromEntries(backups.map((id) => [id, prepareOf(id).signature])),
  };
}

/** Executes committed requests in sequence order. A duplicate request takes effect only once. */
export function execute(node: ReplicaNode): void {
  while (node.context.log[node.context.executed + 1]?.phase === "committed") {
    const replica = node.context;
    const { prePrepare, digest } = replica.log[replica.executed + 1]!;
    const { seq, request } = prePrepare;
    node.assign({ executed: seq, done: { ...replica.done, [seq]: digest } });
    node.log("executed", {
      seq,
      request: nameOf(digest),
      digest,
      signature: request?.signature ?? null,
    });
    if (request && !isExecuted(replica, request)) {
      const { client, op, operation } = request;
      const reads = operation.f === "read";
      const value = reads ? replica.service.value : operation.value;
      const reply: Reply = { type: "Reply", op, result: reads ? value : "ok" };
      const replies = { ...replica.service.replies, [client]: reply };
      node.assign({ service: { value, replies }, attempts: 0 });
      node.send(client, reply);
    }
    if (seq % CHECKPOINT_PERIOD === 0) takeCheckpoint(node);
  }
  const replica = node.context;
  const pending = replica.pending.filter((request) => !isExecuted(replica, request));
  if (pending.length < replica.pending.length) node.assign({ pending });
}
