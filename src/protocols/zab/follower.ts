/** The actions of a follower. A leader also uses the ones that adopt, deliver, and respond. */
import type { ProtocolNode } from "#sdk";
import type { logEvents } from "./text.ts";
import {
  after,
  appended,
  applied,
  compacted,
  compare,
  isSame,
  lastZxid,
  type History,
  type Zxid,
} from "./history.ts";
import type { ReceivedMessage, ZabMessage } from "./messages.ts";
import { UNATTACHED, type Server } from "./state.ts";

export type ZabNode = ProtocolNode<ZabMessage, typeof logEvents, Server>;

export function promise(node: ZabNode, { from, epoch }: ReceivedMessage<"NewEpoch">): void {
  const { acceptedEpoch, currentEpoch, history } = node.context;
  if (epoch > acceptedEpoch) node.log("promised", { epoch, leader: from });
  node.assign({ ...UNATTACHED, leader: from, acceptedEpoch: epoch });
  node.reply({ type: "AckEpoch", epoch, currentEpoch, history });
}

/** Replaces the server's history. Its snapshot was already delivered elsewhere, so the server can skip ahead to it. */
export function adopt(node: ZabNode, history: History): void {
  const { state, history: own } = node.context;
  if (isSame(own, history)) return;
  const dropped = after(own, history.snapshot.zxid).filter(
    ({ zxid }) =>
      !history.transactions.some((transaction) => compare(transaction.zxid, zxid) === 0),
  );
  for (const { zxid } of dropped) node.log("discarded", zxid);
  const behind = compare(state.zxid, history.snapshot.zxid) < 0;
  node.assign({ history, state: behind ? history.snapshot : state });
}

/** Stores the leader's epoch and history in one disk write. A late duplicate of NEWLEADER never shortens the history. */
export function synchronize(
  node: ZabNode,
  { from, epoch, history }: ReceivedMessage<"NewLeader">,
): void {
  const { currentEpoch, history: own } = node.context;
  if (history && (epoch > currentEpoch || compare(lastZxid(history), lastZxid(own)) > 0)) {
    adopt(node, history);
    node.log("synchronized", { leader: from, epoch });
  }
  node.assign({ ...UNATTACHED, leader: from, acceptedEpoch: epoch, currentEpoch: epoch });
  node.reply({ type: "AckLeader", epoch, zxid: lastZxid(node.context.history) });
}

function acknowledge(node: ZabNode, { epoch }: ReceivedMessage<"Propose" | "Ping">): void {
  node.reply({ type: "Ack", epoch, zxid: lastZxid(node.context.history) });
}

export function append(node: ZabNode, proposal: ReceivedMessage<"Propose">): void {
  node.assign({ history: appended(node.context.history, proposal.transaction) });
  acknowledge(node, proposal);
}

/** Follows the sender of a ping, and delivers everything that the ping says is committed. */
export function answerPing(node: ZabNode, ping: ReceivedMessage<"Ping">): void {
  node.assign({ ...UNATTACHED, leader: ping.from });
  deliver(node, ping);
  acknowledge(node, ping);
}

/** Rejects a proposal that would leave a gap in the history, and asks to be synchronized again. */
export function rejectGap(node: ZabNode, proposal: ReceivedMessage<"Propose">): void {
  node.log("gap", { ...proposal.transaction.zxid, previous: lastZxid(node.context.history) });
  rejoin(node, proposal);
}

/** Asks to be synchronized again, as a real follower does after its connection breaks. */
export function rejoin(node: ZabNode, { from, type }: ReceivedMessage<"Propose" | "Ping">): void {
  node.assign({ ...UNATTACHED, leader: from });
  const epoch = node.context.acceptedEpoch;
  node.reply({ type: "CEpoch", epoch, ...(type === "Propose" && { gap: true }) });
}

/** Delivers the history up to a committed transaction. A leader also responds to the clients. */
export function deliver(node: ZabNode, upTo: { readonly zxid: Zxid }, leads = false): void {
  for (const transaction of after(node.context.history, node.context.state.zxid)) {
    const { zxid, value, request, drill } = transaction;
    if (compare(zxid, upTo.zxid) > 0) break;
    const { history, state: before } = node.context;
    const state = applied(before, transaction);
    node.assign({ state, history: compacted(history, zxid) });
    node.log("delivered", { ...zxid, value, position: state.length, previous: before.zxid });
    if (drill) node.log("survived", drill);
    if (leads && request) answer(node, request.client, request.op, value);
  }
}

export function answer(node: ZabNode, client: string, op: number, value: number): void {
  const { zxid } = node.context.state;
  node.send(client, { type: "ClientReply", op, ok: true, value, reads: "x", leader: null, zxid });
}

/** Answers a read from the server's own copy, without contacting other servers. */
export function read(node: ZabNode, { from, op }: ReceivedMessage<"ClientRequest">): void {
  answer(node, from, op, node.context.state.value);
}
