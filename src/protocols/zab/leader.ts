/** The actions of a leader and of a server that is trying to become one. */
import { ruleOn, type NodeId } from "#sdk";
import { adopt, answer, deliver, type ZabNode } from "./follower.ts";
import { after, appended, compare, lastZxid, NO_ZXID, tipOf, type Transaction } from "./history.ts";
import type { ReceivedMessage } from "./messages.ts";
import { LATEST, quorumOf, SYNC, UNATTACHED, type Report } from "./state.ts";

const silent = ({ context: { peers, heard } }: ZabNode) =>
  peers.filter((peer) => !heard.includes(peer));

function hear(node: ZabNode, from: NodeId): void {
  if (!node.context.heard.includes(from)) node.assign({ heard: [...node.context.heard, from] });
}

// ── Election and discovery ──────────────────────────────────────────────────────────────────────────────────────

/** A nomination counts as stalled once it has been sent this many times without finding a majority. */
const STALLED_AFTER = 4;

export function nominate(node: ZabNode): void {
  const { nominations } = node.context;
  node.assign({ nominations: nominations + 1 });
  node.send(silent(node), {
    type: "Nominate",
    ...(nominations >= STALLED_AFTER && { stalled: true }),
  });
}

export function countEpoch(node: ZabNode, { from, epoch }: ReceivedMessage<"CEpoch">): void {
  hear(node, from);
  node.assign({ highestEpoch: Math.max(node.context.highestEpoch, epoch) });
}

export function beginEpoch(node: ZabNode): void {
  const { id, acceptedEpoch, highestEpoch, currentEpoch, history } = node.context;
  const epoch = Math.max(acceptedEpoch, highestEpoch) + 1;
  node.assign({ ...UNATTACHED, acceptedEpoch: epoch, latest: { from: id, currentEpoch, history } });
  offerEpoch(node);
}

export function offerEpoch(node: ZabNode): void {
  node.send(silent(node), { type: "NewEpoch", epoch: node.context.acceptedEpoch });
}

/** Compares epochs before zxids, because the end of an earlier leader's longer history may have been discarded. */
function isLater(a: Report, b: Report): boolean {
  return (a.currentEpoch - b.currentEpoch || compare(lastZxid(a.history), lastZxid(b.history))) > 0;
}

export function compareHistory(
  node: ZabNode,
  { from, currentEpoch, history }: ReceivedMessage<"AckEpoch">,
): void {
  hear(node, from);
  const report = { from, currentEpoch, history };
  if (ruleOn(node.context, LATEST) && isLater(report, node.context.latest!))
    node.assign({ latest: report });
}

// ── Synchronization ─────────────────────────────────────────────────────────────────────────────────────────────

export function beginSynchronization(node: ZabNode): void {
  const { latest, acceptedEpoch: epoch } = node.context;
  node.log("discovered", { epoch, source: latest!.from, last: lastZxid(latest!.history) });
  adopt(node, latest!.history);
  node.assign({ ...UNATTACHED, currentEpoch: epoch });
  offerHistory(node);
}

export function offerHistory(node: ZabNode): void {
  const history = ruleOn(node.context, SYNC) ? node.context.history : null;
  node.send(silent(node), { type: "NewLeader", epoch: node.context.currentEpoch, history });
}

export function countAck(
  node: ZabNode,
  { from, zxid }: ReceivedMessage<"Ack" | "AckLeader">,
): void {
  hear(node, from);
  const { acks } = node.context;
  if (compare(zxid, acks[from] ?? NO_ZXID) >= 0) node.assign({ acks: { ...acks, [from]: zxid } });
}

// ── Broadcast ───────────────────────────────────────────────────────────────────────────────────────────────────

export function establish(node: ZabNode): void {
  const { currentEpoch: epoch, history, heard } = node.context;
  const zxid = lastZxid(history);
  node.log("established", { epoch });
  deliver(node, { zxid }, true);
  node.send(heard, { type: "CommitLeader", epoch, zxid });
}

function propose(node: ZabNode, origin: Pick<Transaction, "request" | "drill">): void {
  const { currentEpoch: epoch, history, peers } = node.context;
  const { zxid: previous, value } = tipOf(history);
  const zxid = { epoch, counter: previous.epoch === epoch ? previous.counter + 1 : 1 };
  const transaction = { zxid, value: value + 1, ...origin };
  node.assign({ history: appended(history, transaction) });
  node.log("proposed", { ...zxid, value: transaction.value, previous });
  node.send(peers, { type: "Propose", epoch, transaction });
}

/** Proposes an increment unless it's a retry. A retry gets its response now or when its transaction is delivered. */
export function increment(
  node: ZabNode,
  { from: client, op }: ReceivedMessage<"ClientRequest">,
): void {
  const done = node.context.state.sessions[client];
  if (done?.op === op) answer(node, client, op, done.value);
  else if (op > (tipOf(node.context.history).sessions[client]?.op ?? 0))
    propose(node, { request: { client, op } });
}

export function commit(node: ZabNode, ack: ReceivedMessage<"Ack" | "AckLeader">): void {
  countAck(node, ack);
  const { currentEpoch: epoch, history, state, acks, peers } = node.context;
  const held = ({ zxid }: Transaction) =>
    1 + Object.values(acks).filter((acked) => compare(acked, zxid) >= 0).length;
  const last = after(history, state.zxid).findLast(
    (transaction) => held(transaction) >= quorumOf(node.context),
  );
  if (!last) return;
  node.log("committed", last.zxid);
  deliver(node, last, true);
  node.send(peers, { type: "Commit", epoch, zxid: last.zxid });
}

export function ping(node: ZabNode): void {
  const { peers, currentEpoch: epoch, state, history } = node.context;
  node.send(peers, { type: "Ping", epoch, zxid: state.zxid, last: lastZxid(history) });
}

/** Starts synchronizing a follower that joins after the broadcast phase has begun. */
export function admitFollower(node: ZabNode): void {
  const { currentEpoch: epoch, history } = node.context;
  node.reply({ type: "NewLeader", epoch, history });
}

/** Finishes synchronizing a late follower. Its acknowledgment may also complete a quorum. */
export function confirmFollower(node: ZabNode, ack: ReceivedMessage<"AckLeader">): void {
  commit(node, ack);
  const { currentEpoch: epoch, state } = node.context;
  node.reply({ type: "CommitLeader", epoch, zxid: state.zxid });
}

export function sendTwoAndStop(node: ZabNode): void {
  const trial = node.context.currentEpoch;
  node.log("stopped", { trial });
  for (const nth of [1, 2] as const) propose(node, { drill: { trial, nth } });
  node.assign(UNATTACHED);
}
