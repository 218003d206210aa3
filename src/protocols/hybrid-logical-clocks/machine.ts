/**
 * A replica of a last-write-wins register. It answers clients from its own copy immediately, gives each write a
 * timestamp, and replicates it afterward. Every replica keeps the version with the highest timestamp.
 *
 * With the `hybrid-clock` rule on, timestamps come from a hybrid logical clock (Kulkarni et al. 2014, Figure 5).
 * Receiving a message is one event, and sending all of the messages that result from it is another. Every message
 * carries the timestamp of its send event, and so does a write. With the rule off, timestamps come from the wall clock.
 *
 * State reaches the disk before any message is sent, and versions are resent until they're acknowledged. A client's
 * request runs only once, so a late duplicate of an old write never gets a new timestamp.
 */
import { protocol, type CommonEvent, type ProtocolNode, type Received, type BootEvent } from "#sdk";
import type { Ack, Read, Replicate, StoreMessage, Write } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import { HYBRID_CLOCK, isHybrid, replicateOf, unconfirmed, type ReplicaContext } from "./state.ts";

type Request = Received<Read | Write>;
type Replica = ProtocolNode<StoreMessage, typeof logEvents, ReplicaContext>;

const { machine, action, applySettings } = protocol<
  StoreMessage,
  typeof logEvents,
  ReplicaContext
>()({
  initialContext: state.initialContext,
  durable: ["clock", "pt", "registers", "owed", "answered"],
  guards: {
    "is a new request": ({ answered }, { from, op }: Request) => op > (answered[from]?.op ?? 0),
    "repeats the last request": ({ answered }, { from, op }: Request) => op === answered[from]?.op,
    "awaits an ack": (replica) => unconfirmed(replica).length > 0,
    "has all acks": (replica) => unconfirmed(replica).length === 0,
  },
  delays: { resend: ({ config }) => config.resend },
});

/** Advances the clock for a receive event. */
function receive(node: Replica, message: Received<StoreMessage>): void {
  const replica = node.context;
  const { clock, pt, leader } = state.receiptOf(replica, message);
  const receipt = { from: message.from, pt, own: replica.clock, at: message.at, leader, ...clock };
  node.log(isHybrid(replica) ? "received" : "read-the-clock", receipt);
  node.assign({ clock, pt });
}

/** Advances the clock for a send event. */
function tick(node: Replica): void {
  node.assign(state.tickForSending(node.context, node));
}

function respond(node: Replica, { from }: Request): void {
  const { answered, clock } = node.context;
  node.reply({ type: "Reply", ...answered[from]!, at: clock });
}

const write = action((node, request: Received<Write>) => {
  receive(node, request);
  tick(node);
  const comparison = state.written(node.context, request);
  const winner = state.winner(comparison);
  if (winner) node.log("written", winner);
  else node.log("overruled", state.loser(comparison)!);
  node.assign(state.write(node.context, request));
  node.persist();
  if (winner)
    for (const peer of node.context.peers) node.send(peer, replicateOf(node.context, request.key));
  respond(node, request);
});

const read = action((node, request: Received<Read>) => {
  receive(node, request);
  tick(node);
  node.assign(state.read(node.context, request));
  node.persist();
  respond(node, request);
});

const respondAgain = action((node, request: Request) => {
  receive(node, request);
  tick(node);
  node.persist();
  respond(node, request);
});

const ignore = action((node, request: Request) => {
  receive(node, request);
  node.persist();
});

/** The response to the last request may have been lost. The client has already given up on any older one. */
const duplicates = [
  { guard: "repeats the last request", actions: respondAgain },
  { actions: ignore },
] as const;

const merge = action((node, message: Received<Replicate>) => {
  receive(node, message);
  tick(node);
  const comparison = state.compareWithStored(node.context, message);
  const [winner, loser] = [state.winner(comparison), state.loser(comparison)];
  if (winner) node.log("took", winner);
  if (loser) node.log("kept", loser);
  node.assign(state.merge(node.context, message));
  node.persist();
  node.reply({ type: "Ack", key: message.key, version: message.version, at: node.context.clock });
});

const recordAck = action((node, ack: Received<Ack>) => {
  receive(node, ack);
  node.assign(state.acknowledged(node.context, ack));
  node.persist();
});

const resend = action((node) => {
  const missing = unconfirmed(node.context);
  node.log("sent-again", { to: [...new Set(missing.map(([peer]) => peer))] });
  tick(node);
  node.persist();
  for (const [peer, key] of missing) node.send(peer, replicateOf(node.context, key));
  node.restartTimer("resend");
});

/** Starts the hybrid clock if its rule is being turned on. This must run before the new settings are applied. */
const startHybridClock = action(
  (node, { settings }: Extract<CommonEvent, { type: "settings" }>) => {
    if (settings.rules[HYBRID_CLOCK] !== false && !isHybrid(node.context)) {
      const clock = state.adoptHybrid(node.context);
      node.log("adopted", clock);
      node.assign({ clock });
    }
    node.persist();
  },
);

const logRestart = action((node, { input }: BootEvent) => {
  if (input.disk["clock"] !== undefined) node.log("woke", node.context.clock);
});

/** A replica. Its node's `config` is a `ReplicaConfig`. */
export const replicaNode = machine({
  id: "replica",
  entry: logRestart,
  initial: "settled",
  on: {
    settings: { actions: [startHybridClock, ...applySettings()] },
    Write: [{ guard: "is a new request", actions: write }, ...duplicates],
    Read: [{ guard: "is a new request", actions: read }, ...duplicates],
    Replicate: { actions: merge },
    Ack: { actions: recordAck },
  },
  states: {
    settled: { always: { guard: "awaits an ack", target: "spreading" } },
    spreading: {
      always: { guard: "has all acks", target: "settled" },
      after: { resend: { actions: resend } },
    },
  },
});
