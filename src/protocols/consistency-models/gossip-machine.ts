/**
 * A replica of the eventual or the weak store. It reads and writes its local copy and replies immediately. It
 * broadcasts each write once, so the write can be lost or arrive out of order.
 *
 * The eventual store (Terry et al. 1995; Vogels 2009) keeps the write with the higher timestamp. It also repairs lost
 * writes by periodically comparing copies with a random peer (Demers et al. 1987). The weak store does neither, and
 * keeps whichever write arrives last.
 */
import {
  between,
  compareTags,
  drawAgain,
  pick,
  protocol,
  type BootEvent,
  type ClientReply,
  type ClientRequest,
  type Received,
} from "#sdk";
import { localWrite, newerLocalCopies, repairs, replaces } from "./gossip-state.ts";
import type { Compare, Newer, ReplicaMessage, Update } from "./messages.ts";
import {
  initialStoreContext,
  isRead,
  lastReply,
  recordReply,
  requestGuards,
  type StoreContext,
} from "./state.ts";
import type { logEvents } from "./text.ts";

const { machine, action } = protocol<
  ReplicaMessage | ClientRequest | ClientReply,
  typeof logEvents,
  StoreContext
>()({
  initialContext: initialStoreContext,
  durable: ["copies", "answered"],
  guards: {
    ...requestGuards,
    "is a read": isRead,
    "replaces local copy": replaces,
    "anti-entropy": repairs,
    "no anti-entropy": (replica) => !repairs(replica),
  },
  delays: { round: ({ config }, random) => between(random, config.roundLow, config.roundHigh) },
});

const logRestart = action((node, { input }: BootEvent) => {
  if ("copies" in input.disk) node.log("woke");
});

const repeatReply = action((node, request: Received<ClientRequest>) =>
  node.reply(lastReply(node.context, request.from)),
);

const read = action((node, request: Received<ClientRequest>) => {
  node.assign(recordReply(node.context, request));
  node.persist();
  node.reply(lastReply(node.context, request.from));
});

const write = action((node, request: Received<ClientRequest>) => {
  const { copies, peers } = node.context;
  const { key, copy } = localWrite(node.context, request.operation);
  node.assign({ ...recordReply(node.context, request), copies: { ...copies, [key]: copy } });
  node.persist();
  node.log("written-here", { key, value: copy.value, counter: copy.stamp.counter });
  node.reply(lastReply(node.context, request.from));
  node.send(peers, { type: "Update", key, copy });
});

const apply = action((node, { key, copy, from }: Received<Update>) => {
  const { copies } = node.context;
  const local = copies[key];
  const isOlder = local !== undefined && compareTags(copy.stamp, local.stamp) < 0;
  const before = local?.value ?? null;
  node.log(isOlder ? "went-back" : "taken", { key, value: copy.value, before, from });
  node.assign({ copies: { ...copies, [key]: copy } });
  node.persist();
});

const discard = action((node, { key, copy, from }: Received<Update>) =>
  node.log("older", { key, value: copy.value, stays: node.context.copies[key]!.value, from }),
);

const merge = action((node, { copies, from }: Received<Compare | Newer>) => {
  const newer = Object.entries(copies).filter(([key, copy]) =>
    replaces(node.context, { key, copy }),
  );
  node.assign({ copies: { ...node.context.copies, ...Object.fromEntries(newer) } });
  node.persist();
  if (newer.length > 0)
    node.log("made-up", { from, what: newer.map(([key, { value }]) => ({ key, value })) });
});

const replyWithNewer = action((node, compare: Compare) => {
  const copies = newerLocalCopies(node.context, compare.copies);
  if (Object.keys(copies).length > 0) node.reply({ type: "Newer", copies });
});

const startRound = action((node) => {
  const { copies, peers } = node.context;
  if (Object.keys(copies).length > 0)
    node.send(pick(drawAgain(node.random, 1), peers), { type: "Compare", copies });
});

/** A replica of the eventual or the weak store. The node's `config` must be a `ReplicaConfig`. */
export const gossipReplica = machine({
  id: "replica",
  entry: logRestart,
  initial: "broadcasting",
  on: {
    ClientRequest: [
      { guard: "outdated request" },
      { guard: "duplicate request", actions: repeatReply },
      { guard: "is a read", actions: read },
      { actions: write },
    ],
    Update: [{ guard: "replaces local copy", actions: apply }, { actions: discard }],
    Compare: { actions: [merge, replyWithNewer] },
    Newer: { actions: merge },
  },
  states: {
    broadcasting: { always: { guard: "anti-entropy", target: "comparing" } },
    comparing: {
      always: { guard: "no anti-entropy", target: "broadcasting" },
      after: { round: { target: "comparing", reenter: true, actions: startRound } },
    },
  },
});
