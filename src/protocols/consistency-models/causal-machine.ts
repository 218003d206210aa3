/**
 * A replica of the causal store, which implements causal memory (Ahamad, Neiger, Burns, Kohli, and Hutto 1995). It
 * reads and writes its local copy and replies immediately. It then broadcasts each write with its dependencies, and
 * the other replicas apply the write only after those.
 *
 * Concurrent writes are applied in arrival order, which can differ between replicas, so the copies may never converge.
 * COPS (Lloyd et al. 2011) adds that guarantee.
 */
import {
  protocol,
  ruleOn,
  type BootEvent,
  type ClientReply,
  type ClientRequest,
  type Received,
} from "#sdk";
import {
  initialCausalContext,
  learn,
  missingCauses,
  readiness,
  receiveCausal,
  unacknowledged,
  writeCausally,
  type CausalContext,
} from "./causal-state.ts";
import type { Acknowledge, CausalUpdate, ReplicaMessage } from "./messages.ts";
import { CAUSAL_DELIVERY, isRead, lastReply, recordReply, requestGuards } from "./state.ts";
import type { logEvents } from "./text.ts";

const isEarly = ({ seen }: CausalContext, update: CausalUpdate) =>
  readiness(seen, update) === "early";

const { machine, action } = protocol<
  ReplicaMessage | ClientRequest | ClientReply,
  typeof logEvents,
  CausalContext
>()({
  initialContext: initialCausalContext,
  durable: ["copies", "answered", "seen", "outbox"],
  guards: {
    ...requestGuards,
    "is a read": isRead,
    "already applied": ({ seen }, update: CausalUpdate) => readiness(seen, update) === "duplicate",
    "must wait for dependencies": (replica, update: CausalUpdate) =>
      ruleOn(replica, CAUSAL_DELIVERY) && isEarly(replica, update),
    "missing dependencies": isEarly,
    "has unacknowledged writes": ({ outbox }) => outbox.length > 0,
    "all writes acknowledged": ({ outbox }) => outbox.length === 0,
  },
  delays: { resend: ({ config }) => config.resend },
});

const logRestart = action((node, { input }: BootEvent) => {
  if ("seen" in input.disk) node.log("woke");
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
  node.assign(writeCausally(node.context, request));
  node.persist();
  const update = node.context.outbox.at(-1)!;
  node.log("written", update);
  node.reply(lastReply(node.context, request.from));
  node.send(node.context.peers, update);
});

const acknowledge = action((node) => node.reply({ type: "Acknowledge", seen: node.context.seen }));

/** Returns the state changes for a received update. A buffered update doesn't keep its arrival time. */
function receive(replica: CausalContext, { monotonic: _, ...update }: Received<CausalUpdate>) {
  return receiveCausal(replica, update);
}

/** Returns the log data for an update that arrived before its dependencies. */
function describeEarly({ seen }: CausalContext, update: CausalUpdate) {
  const { key, value, origin } = update;
  return { key, value, origin, missing: missingCauses(seen, update) };
}

const holdBack = action((node, update: Received<CausalUpdate>) => {
  node.log("lacks-causes", describeEarly(node.context, update));
  node.assign(receive(node.context, update), { persist: false });
});

const applyEarly = action((node, update: Received<CausalUpdate>) => {
  node.log("too-early", describeEarly(node.context, update));
  node.assign(receive(node.context, update));
  node.persist();
});

/** Applies an update and any that were waiting for it, and acknowledges them to their origins. */
const apply = action((node, update: Received<CausalUpdate>) => {
  node.assign(receive(node.context, update));
  node.persist();
  const { latest, seen } = node.context;
  if (latest.length > 0) node.log("took-effect", { what: latest });
  for (const to of new Set(latest.map(({ origin }) => origin)))
    node.send(to, { type: "Acknowledge", seen });
});

const recordAcknowledgment = action((node, acknowledgment: Received<Acknowledge>) => {
  node.assign(learn(node.context, acknowledgment));
  node.persist();
});

const resend = action((node) => {
  const { seen, id } = node.context;
  const due = unacknowledged(node.context);
  if (due.length > 0)
    node.log("writes-again", {
      to: [...new Set(due.map(({ to }) => to))],
      writes: [...new Set(due.map(({ message }) => `${message.origin}:${message.number}`))],
    });
  for (const { to, message } of due) node.send(to, message);
  node.assign({ resendUpTo: seen[id] ?? 0 });
});

/** A replica of the causal store. The node's `config` must be a `ReplicaConfig`. */
export const causalReplica = machine({
  id: "replica",
  entry: logRestart,
  initial: "idle",
  on: {
    ClientRequest: [
      { guard: "outdated request" },
      { guard: "duplicate request", actions: repeatReply },
      { guard: "is a read", actions: read },
      { actions: write },
    ],
    CausalUpdate: [
      { guard: "already applied", actions: acknowledge },
      { guard: "must wait for dependencies", actions: holdBack },
      { guard: "missing dependencies", actions: applyEarly },
      { actions: apply },
    ],
    Acknowledge: { actions: recordAcknowledgment },
  },
  states: {
    idle: { always: { guard: "has unacknowledged writes", target: "replicating" } },
    replicating: {
      always: { guard: "all writes acknowledged", target: "idle" },
      after: { resend: { target: "replicating", reenter: true, actions: resend } },
    },
  },
});
