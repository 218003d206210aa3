/**
 * An acceptor in single-decree Paxos (Lamport 2001, §2.2). It promises any ballot that is higher than all the ones it
 * has promised, and reports what it has accepted. It accepts any proposal unless it has promised a higher ballot
 * (P1a). A rejection includes the promised ballot, so that the proposer can stop waiting.
 *
 * The acceptor writes its state to disk before it replies to anyone (§2.5), and it handles other requests during the
 * write.
 */
import {
  protocol,
  ruleOn,
  type NodeEvent,
  type NodeId,
  type ProtocolNode,
  type Received,
} from "#sdk";
import * as state from "./acceptor-state.ts";
import type { AcceptorContext, AcceptorDisk, Reply } from "./acceptor-state.ts";
import type { Accept, Ask, Prepare, Proposal, PaxosMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

type AcceptorNode = ProtocolNode<PaxosMessage, typeof logEvents, AcceptorContext>;

const isDurable = (acceptor: AcceptorContext) => ruleOn(acceptor, "durable-acceptor");

const { machine, action, restartTimer } = protocol<
  PaxosMessage,
  typeof logEvents,
  AcceptorContext
>()({
  initialContext: state.startAcceptor,
  durable: ["promised", "accepted"],
  guards: {
    "is a duplicate": ({ promised }, { number }: Prepare) => number === promised,
    "ballot too low": (acceptor, prepare: Prepare) => !state.mayPromise(acceptor, prepare),
    "has promised a higher number": (acceptor, accept: Accept) =>
      !state.mayAccept(acceptor, accept),
    "skips the disk": (acceptor) => !isDurable(acceptor),
    "is writing": ({ withheld }) => withheld.length > 0,
    "more to write": ({ withheld }, { monotonic }: NodeEvent) =>
      withheld.some(({ due }) => due > monotonic),
  },
  delays: {
    /** The time until the next disk write finishes. */
    write: ({ withheld, config }, _, { monotonic }) => {
      const next = withheld.find(({ due }) => due > monotonic);
      return next ? next.due - monotonic : config.write;
    },
  },
});
function acceptedReplies(receivers: readonly NodeId[], { number, value }: Proposal): Reply[] {
  return receivers.map((to) => ({ to, message: { type: "Accepted", number, value } }));
}

function sendAll(node: AcceptorNode, replies: readonly Reply[]): void {
  for (const { to, message } of replies) node.send(to, message);
}

/** Updates the acceptor's state. A durable acceptor holds the replies until the disk write finishes. */
function updateAndReply(
  node: AcceptorNode,
  changes: Partial<AcceptorDisk>,
  sends: readonly Reply[],
): void {
  if (!isDurable(node.context)) {
    node.assign(changes, { persist: false });
    sendAll(node, sends);
    return;
  }
  const { withheld, config } = node.context;
  node.assign({
    ...changes,
    withheld: [...withheld, { due: node.monotonic + config.write, sends }],
  });
  node.persist();
}

const promise = action((node, { from: to, number }: Received<Prepare>) => {
  const { accepted } = node.context;
  node.log("promised", { to, number, accepted, written: isDurable(node.context) });
  updateAndReply(node, state.promise(node.context, { number }), [
    { to, message: { type: "Promise", number, accepted } },
  ]);
});

const accept = action((node, request: Received<Accept>) => {
  const { from, number, value } = request;
  const { promised, learners } = node.context;
  const data = { number, value, promised, written: isDurable(node.context) };
  node.log(number >= promised ? "accepted" : "promise-broken", data);
  updateAndReply(
    node,
    state.accept(node.context, request),
    acceptedReplies([from, ...learners], request),
  );
});

const refuse = action((node, { type, from, number }: Received<Prepare | Accept>) => {
  const { promised } = node.context;
  node.reply({ type: "Nack", number, promised });
  node.log("refused", { what: type, from, number, promised });
});

/** Tells a learner what this acceptor has accepted, if anything, once all earlier disk writes have finished. */
const replyToLearner = action((node, { from }: Received<Ask>) => {
  const { accepted, withheld } = node.context;
  const sends = accepted === null ? [] : acceptedReplies([from], accepted);
  const last = withheld.at(-1);
  if (last) node.assign({ withheld: [...withheld, { due: last.due, sends }] });
  else sendAll(node, sends);
});

const releaseReplies = action((node) => {
  const { withheld } = node.context;
  for (const { due, sends } of withheld) if (due <= node.monotonic) sendAll(node, sends);
  node.assign({ withheld: withheld.filter(({ due }) => due > node.monotonic) });
});

const logRecovery = action((node) => {
  if (node.context.promised > 0) node.log("acceptor-recovered", state.acceptorDisk(node.context));
});

/** An acceptor. Its node's `config` is an `AcceptorConfig`. */
export const acceptor = machine({
  id: "acceptor",
  initial: "ready",
  entry: logRecovery,
  on: {
    Ask: { actions: replyToLearner },
    Prepare: [
      { guard: "is a duplicate" },
      { guard: "ballot too low", actions: refuse },
      { guard: "skips the disk", actions: promise },
      { guard: "is writing", actions: promise },
      { target: ".writing", actions: promise },
    ],
    Accept: [
      { guard: "has promised a higher number", actions: refuse },
      { guard: "skips the disk", actions: accept },
      { guard: "is writing", actions: accept },
      { target: ".writing", actions: accept },
    ],
  },
  states: {
    ready: {},
    writing: {
      after: {
        write: [
          { guard: "more to write", actions: [releaseReplies, restartTimer("write")] },
          { target: "ready", actions: releaseReplies },
        ],
      },
    },
  },
});
