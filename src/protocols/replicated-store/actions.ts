/** The actions of a replica's statechart, which is in `machine.ts`. */
import type { NodeId, ProtocolNode, Received } from "#sdk";
import { dropHint, handOff, replicateMessage, writeLocally } from "./local-copy.ts";
import * as merging from "./merging.ts";
import type {
  Ack,
  ForwardReply,
  Heartbeat,
  Query,
  QueryReply,
  Replicate,
  Result,
  Store,
  StoreMessage,
  StoreReply,
  Sync,
  SyncReply,
} from "./messages.ts";
import * as primary from "./primary.ts";
import * as register from "./register.ts";
import * as requests from "./requests.ts";
import type { IncomingRequest } from "./requests.ts";
import { learnSettings, type Changed } from "./settings.ts";
import { store } from "./setup.ts";
import type { ReplicaContext } from "./state.ts";
import type { logEvents } from "./text.ts";

type Replica = ProtocolNode<StoreMessage, typeof logEvents, ReplicaContext, never>;

const { action } = store;

// Requests, in every mode

/** Returns the current operation in the form that log events use. */
function operationOf({ current }: ReplicaContext) {
  const { client, f, key, value } = current!.request;
  return { client, f, key, value };
}

/** Responds to the current operation, which ends it. */
function respond(node: Replica, result: Result): void {
  const { to, message } = requests.replyTo(node.context.current!.request, result);
  node.send(to, message);
  node.assign(requests.finish(node.context, result));
}

function giveUp(node: Replica, reason: string): void {
  const outcome = requests.outcomeWhenGivenUp(node.context.current!);
  respond(node, requests.notDone(node.context, outcome, reason));
}

/** Logs the siblings that the current write leaves in place, or the ones that it merges. */
function logSiblings(node: Replica): void {
  const { context } = node;
  const { request } = context.current!;
  const unread = merging.unreadBy(context, request).map(({ value }) => value);
  const own = merging.copyOf(context, request.key).map(({ value }) => value);
  if (unread.length > 0) node.log("unread", { ...operationOf(context), siblings: unread });
  else if (own.length > 1) node.log("merged", { ...operationOf(context), siblings: own });
}

export const enqueue = action((node, request: IncomingRequest) =>
  node.assign(requests.accept(node.context, request)),
);

export const takeNext = action((node) => node.assign(requests.takeNext(node.context)));

export const repeatResponse = action((node, incoming: IncomingRequest) => {
  const request = requests.requestOf(incoming);
  const { to, message } = requests.replyTo(request, node.context.answers[request.client]!.result);
  node.send(to, message);
});

export const respondWithOwnCopy = action((node) => {
  const { context } = node;
  respond(node, requests.done(context, merging.copyOf(context, context.current!.request.key)));
});

export const respondWithStored = action((node) =>
  respond(node, requests.done(node.context, node.context.current!.versions ?? [])),
);

export const applySettings = action((node, changed: Changed) =>
  node.assign(learnSettings(node.context, changed)),
);

/** Responds to every pending request before the mode changes. */
export const abandonRequests = action((node) => {
  for (const { to, message } of requests.answersAtSwitch(node.context)) node.send(to, message);
});

// Other replicas' requests, in every mode

function logConflicts(node: Replica, conflicts: readonly merging.Conflict[], from: NodeId): void {
  if (conflicts.length === 0) return;
  const losesWrite = conflicts.some(({ lost }) => lost.length > 0);
  node.log(losesWrite ? "write-lost" : "conflict", { conflicts, from });
}

function merge(node: Replica, received: Received<Store | Replicate>): void {
  const conflict = merging.conflictBetween(node.context, received);
  if (conflict) logConflicts(node, [conflict], received.from);
  node.assign(merging.take(node.context, received));
}

export const answerQuery = action((node, { client, op, key }: Query) =>
  node.reply({ type: "QueryReply", client, op, versions: merging.copyOf(node.context, key) }),
);

export const acceptStore = action((node, received: Received<Store>) => {
  merge(node, received);
  node.reply({ type: "StoreReply", client: received.client, op: received.op });
});

export const acceptReplicate = action((node, received: Received<Replicate>) => {
  merge(node, received);
  node.reply({ type: "Ack", key: received.key, tags: received.versions.map(({ tag }) => tag) });
});

// CP mode

/** Sends a query to each replica that hasn't answered yet. */
export const sendQuery = action((node) => {
  const { peers, current } = node.context;
  const missing = peers.filter((peer) => !(peer in current!.copies));
  node.send(missing, register.queryMessage(node.context));
});

export const recordCopy = action((node, reply: Received<QueryReply>) =>
  node.assign(register.recordCopy(node.context, reply)),
);

export const respondWithNewest = action((node) =>
  respond(node, requests.done(node.context, register.newestFound(node.context))),
);

export const logReadRepair = action((node) =>
  node.log("read-repair", {
    ...operationOf(node.context),
    value: register.newestFound(node.context)[0]?.value ?? null,
    behind: register.behind(node.context),
  }),
);

export const beginStoring = action((node) => node.assign(register.beginStoring(node.context)));

/** Sends the value to each replica that hasn't stored it yet. CA mode uses this action too. */
export const sendStore = action((node) => {
  const { id, mode, view, peers, current } = node.context;
  const missing = (mode === "CA" ? view : peers).filter(
    (peer) => peer !== id && !current!.stored.includes(peer),
  );
  node.send(missing, register.storeMessage(node.context));
});

export const recordStored = action((node, reply: Received<StoreReply>) =>
  node.assign(register.recordStored(node.context, reply)),
);

export const refuseWithoutMajority = action((node) => {
  const current = node.context.current!;
  node.log("refused", {
    ...operationOf(node.context),
    outcome: requests.outcomeWhenGivenUp(current),
    heard: Object.keys(current.copies),
    stored: current.stored,
  });
  giveUp(node, "no majority answered");
});

export const clearRefusal = action((node) => node.assign({ refusal: null }));

// AP mode

export const writeAndReplicate = action((node) => {
  logSiblings(node);
  node.assign(writeLocally(node.context));
  const { peers, current } = node.context;
  node.send(peers, replicateMessage(node.context, current!.request.key));
});

export const resendHints = action((node) => {
  node.log("handing-off", { hints: node.context.hints });
  for (const { to, message } of handOff(node.context)) node.send(to, message);
  node.restartTimer("hintInterval");
});

export const forgetHint = action((node, ack: Received<Ack>) =>
  node.assign(dropHint(node.context, ack)),
);

// CA mode

export const enterCA = action((node) => {
  node.assign(primary.enterCA(node.context, node));
  node.send(node.context.peers, { type: "Heartbeat" });
});

export const markAlive = action((node, message: Received<Heartbeat | Sync>) =>
  node.assign(primary.markAlive(node.context, message)),
);

/** Checks which replicas have gone silent, and then sends the next heartbeat. */
export const sendHeartbeat = action((node) => {
  const before = node.context.view;
  node.assign(primary.refreshView(node.context, node));
  const { view, silent, peers } = node.context;
  if (before.some((id) => !view.includes(id))) node.log("view-changed", { view, silent });
  node.send(peers, { type: "Heartbeat" });
  node.restartTimer("heartbeatInterval");
});

export const choosePrimary = action((node) =>
  node.assign({ current: { ...node.context.current!, primary: primary.primaryOf(node.context) } }),
);

export const forward = action((node) =>
  node.send(node.context.current!.primary!, primary.forwardMessage(node.context)),
);

export const relayResponse = action((node, { result }: ForwardReply) => respond(node, result));

export const giveUpOnPrimary = action((node) => {
  const current = node.context.current!;
  node.log("primary-silent", {
    ...operationOf(node.context),
    primary: current.primary,
    outcome: requests.outcomeWhenGivenUp(current),
  });
  giveUp(node, "the primary does not answer");
});

export const beginSync = action((node) => node.assign(primary.beginSync(node.context, node)));

/** Sends all data to each replica in the view that hasn't answered in this round. */
export const sendSync = action((node) => {
  const { id, view, sync } = node.context;
  const missing = view.filter((peer) => peer !== id && !sync!.answered.includes(peer));
  node.send(missing, primary.syncMessage(node.context));
});

export const acceptSync = action((node, sync: Received<Sync>) => {
  logConflicts(node, merging.conflictsBetween(node.context, sync), sync.from);
  node.assign(merging.takeAll(node.context, sync));
  node.reply({ type: "SyncReply", round: sync.round, copies: node.context.copies });
});

export const recordSync = action((node, reply: Received<SyncReply>) => {
  logConflicts(node, merging.conflictsBetween(node.context, reply), reply.from);
  node.assign(primary.recordSync(node.context, reply));
});

export const becomePrimary = action((node) => {
  node.assign({ synced: true, sync: null });
  node.log("primary", { view: node.context.view });
});

export const beginPrimaryWrite = action((node) => {
  logSiblings(node);
  node.assign(primary.beginPrimaryWrite(node.context));
});

export const giveUpOnBackups = action((node) => {
  const { view, current } = node.context;
  const missing = view.filter((id) => !current!.stored.includes(id));
  node.log("not-everybody", { ...operationOf(node.context), missing });
  giveUp(node, "not every copy answered");
});

export const logStop = action((node) => node.log("store-stops", { silent: node.context.silent }));

export const logResume = action((node) => node.log("store-resumes", {}));

export const refuseWhileStopped = action((node) => {
  const { silent } = node.context;
  node.log("refused-stopped", { ...operationOf(node.context), silent });
  respond(node, requests.notDone(node.context, "fail", `no word from ${silent.join(", ")}`));
});
