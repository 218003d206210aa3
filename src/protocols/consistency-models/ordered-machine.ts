/**
 * A replica of the strong or the sequential store (Attiya and Welch 1994). A replica submits each operation to the
 * sequencer, which numbers and broadcasts it. Every replica delivers operations in that order, and the one that
 * submitted an operation replies to its client on delivery.
 *
 * The strong store orders reads and writes. The sequential store orders only writes, and reads the local copy.
 *
 * The sequencer is fixed and keeps its log on disk, so nothing is ordered while it's down. The client resends a request
 * until it reaches the sequencer, and the sequencer resends it from there.
 */
import {
  describeOperation,
  protocol,
  ruleOn,
  type BootEvent,
  type ClientReply,
  type ClientRequest,
  type NodeId,
  type ProtocolNode,
  type Received,
} from "#sdk";
import type { Delivered, Entry, Ordered, ReplicaMessage, Submit } from "./messages.ts";
import {
  initialOrderContext,
  isSequencer,
  learnDelivered,
  missingBefore,
  order,
  receive,
  unacknowledged,
  type OrderContext,
} from "./ordered-state.ts";
import {
  isRead,
  lastReply,
  ORDERED_READS,
  recordReply,
  requestGuards,
  TOTAL_ORDER,
} from "./state.ts";
import type { logEvents } from "./text.ts";

type Message = ReplicaMessage | ClientRequest | ClientReply;
type Replica = ProtocolNode<Message, typeof logEvents, OrderContext, "resend" | "timeout">;

const isEarly = ({ delivered }: OrderContext, { entries }: Ordered) =>
  entries[0]!.index > delivered + 1;

const { machine, action } = protocol<Message, typeof logEvents, OrderContext>()({
  initialContext: initialOrderContext,
  durable: ["copies", "answered", "delivered", "last", "ordered", "log"],
  guards: {
    ...requestGuards,
    "is a local read": (replica, request: ClientRequest) =>
      isRead(replica, request) &&
      (replica.config.store === "sequential" || !ruleOn(replica, ORDERED_READS)),
    "is the sequencer": isSequencer,
    "already numbered": ({ ordered }, { client, op }: Submit) => op <= (ordered[client] ?? 0),
    "already delivered": ({ delivered }, { entries }: Ordered) =>
      entries.every(({ index }) => index <= delivered),
    "must wait for earlier entries": (replica, ordered: Ordered) =>
      ruleOn(replica, TOTAL_ORDER) && isEarly(replica, ordered),
    "out of order": isEarly,
    "has unacknowledged entries": ({ log }) => log.length > 0,
    "all entries acknowledged": ({ log }) => log.length === 0,
    "request pending": ({ pending }) => pending !== null,
    "no request pending": ({ pending }) => pending === null,
  },
  delays: {
    resend: ({ config }) => config.resend,
    timeout: ({ config }) => config.timeout,
  },
});

const describeEntry = ({ client, operation }: Entry): string =>
  `${client} ${describeOperation(operation)}`;

/** Returns the log data for entries that arrived before their turn. */
function describeEarly(replica: OrderContext, { entries }: Ordered) {
  const { index } = entries[0]!;
  return { index, what: describeEntry(entries[0]!), missing: missingBefore(replica, index) };
}

/** Gives an operation the next number and broadcasts it. Only the sequencer calls this. */
function sequence(node: Replica, origin: NodeId, request: Omit<Submit, "type">): void {
  node.assign(order(node.context, origin, request));
  node.persist();
  const entry = node.context.log.at(-1)!;
  node.log("ordered", { index: entry.index, what: describeEntry(entry) });
  node.send(node.context.peers, { type: "Ordered", entries: [entry] });
}

/** Replies to each local client whose operation was just delivered. */
function replyToClients(node: Replica): void {
  for (const { origin, client } of node.context.latest)
    if (origin === node.context.id) node.send(client, lastReply(node.context, client));
}

const logRestart = action((node, { input }: BootEvent) => {
  if ("delivered" in input.disk) node.log("woke-in-order", { delivered: node.context.delivered });
});

const repeatReply = action((node, request: Received<ClientRequest>) =>
  node.reply(lastReply(node.context, request.from)),
);

const readLocally = action((node, request: Received<ClientRequest>) => {
  node.assign({ ...recordReply(node.context, request), pending: null });
  node.persist();
  node.reply(lastReply(node.context, request.from));
});

const sequenceRequest = action((node, { from, op, operation }: Received<ClientRequest>) => {
  sequence(node, node.context.id, { client: from, op, operation });
  replyToClients(node);
});

const submit = action((node, { from, op, operation }: Received<ClientRequest>) => {
  node.assign({ pending: from });
  node.send(node.context.config.sequencer, { type: "Submit", client: from, op, operation });
  // A repeated request shows that the client is still waiting.
  node.restartTimer("timeout");
});

const sequenceSubmission = action((node, submission: Received<Submit>) =>
  sequence(node, submission.from, submission),
);

const acknowledge = action((node) => {
  const { config, delivered } = node.context;
  node.send(config.sequencer, { type: "Delivered", upTo: delivered });
});

const holdBack = action((node, ordered: Ordered) => {
  node.log("waits", describeEarly(node.context, ordered));
  node.assign(receive(node.context, ordered), { persist: false });
});

const deliverEarly = action((node, ordered: Ordered) => {
  node.log("out-of-turn", describeEarly(node.context, ordered));
  node.assign(receive(node.context, ordered));
  node.persist();
  replyToClients(node);
});

const deliver = action((node, ordered: Ordered) => {
  node.assign(receive(node.context, ordered));
  node.persist();
  const { latest, delivered } = node.context;
  if (latest.length > 0)
    node.log("delivered", { what: latest.map(describeEntry), upTo: delivered });
  replyToClients(node);
});

const recordAcknowledgment = action((node, acknowledgment: Received<Delivered>) => {
  node.assign(learnDelivered(node.context, acknowledgment));
  node.persist();
});

const resend = action((node) => {
  const due = unacknowledged(node.context);
  if (due.length > 0)
    node.log("entries-again", {
      to: due.map(({ to }) => to),
      from: Math.min(...due.map(({ message }) => message.entries[0]!.index)),
    });
  for (const { to, message } of due) node.send(to, message);
  node.assign({ resendUpTo: node.context.last });
});

const stopWaiting = action((node) => node.assign({ pending: null }));

/** A replica of the strong or the sequential store. The node's `config` must be a `ReplicaConfig`. */
export const orderedReplica = machine({
  id: "replica",
  entry: logRestart,
  initial: "idle",
  on: {
    ClientRequest: [
      { guard: "outdated request" },
      { guard: "duplicate request", actions: repeatReply },
      { guard: "is a local read", actions: readLocally },
      { guard: "is the sequencer", actions: sequenceRequest },
      { actions: submit },
    ],
    Submit: [{ guard: "already numbered" }, { actions: sequenceSubmission }],
    Ordered: [
      { guard: "already delivered", actions: acknowledge },
      { guard: "must wait for earlier entries", actions: holdBack },
      { guard: "out of order", actions: deliverEarly },
      { actions: [deliver, acknowledge] },
    ],
    Delivered: { actions: recordAcknowledgment },
  },
  states: {
    idle: {
      always: [
        { guard: "has unacknowledged entries", target: "replicating" },
        { guard: "request pending", target: "waiting" },
      ],
    },
    waiting: {
      always: { guard: "no request pending", target: "idle" },
      after: { timeout: { target: "idle", actions: stopWaiting } },
    },
    replicating: {
      always: { guard: "all entries acknowledged", target: "idle" },
      after: { resend: { target: "replicating", reenter: true, actions: resend } },
    },
  },
});
