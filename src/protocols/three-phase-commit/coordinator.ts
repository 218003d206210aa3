/**
 * The coordinator of three-phase commit (Skeen 1981; BHG ch. 7). It collects votes and announces its decision as in
 * two-phase commit. Between the last yes and the commit, it sends a pre-commit and waits for acknowledgments, so no node
 * commits while a running participant is still uncertain.
 *
 * The participants can finish without the coordinator. Once it has sent a pre-commit, it therefore can't abort on its
 * own, and after a crash it has to ask them. It decides one transaction at a time, and other clients have to retry.
 */
import {
  protocol,
  type Boot,
  type NodeId,
  type ProtocolNode,
  type Received,
  type Settings,
} from "#sdk";
import * as state from "../two-phase-commit/coordinator-state.ts";
import * as twoPhase from "../two-phase-commit/coordinator.ts";
import type { Abort, Commit, Decision, Tx } from "../two-phase-commit/messages.ts";
import type { logEvents } from "./text.ts";
import type { Message, PreAck } from "./messages.ts";
import { isEnough, needsQuorum } from "./termination.ts";

export interface Coordinator extends state.CoordinatorContext, Pick<Settings, "parameters"> {
  /** The last transaction for which a pre-commit was sent, or 0. */
  readonly preCommitted: Tx;
  /** The participants that have acknowledged that pre-commit. */
  readonly acks: readonly NodeId[];
}

function start(boot: Boot): Coordinator {
  const started = state.startCoordinator(boot);
  const preCommitted = (boot.disk["preCommitted"] as Tx | undefined) ?? 0;
  const inDoubt = ({ tx }: state.Transaction): boolean =>
    tx === preCommitted && started.abortedAtStart.includes(tx);
  return {
    ...started,
    transactions: started.transactions.map((transaction) =>
      inDoubt(transaction)
        ? { ...transaction, decision: null, why: null, yes: started.participants }
        : transaction,
    ),
    abortedAtStart: started.abortedAtStart.filter((tx) => tx !== preCommitted),
    parameters: boot.settings.parameters,
    preCommitted,
    acks: [],
  };
}

const { machine, action, restartTimer } = protocol<Message, typeof logEvents, Coordinator>()({
  initialContext: start,
  durable: [...twoPhase.definition.durable, "preCommitted"],
  guards: {
    ...twoPhase.definition.guards,
    "has sent a pre-commit": ({ transactions }) => transactions.some(state.isCollecting),
    "is for this transaction": ({ preCommitted }, { tx }: Commit | Abort) => tx === preCommitted,
    "a new acknowledgment": ({ preCommitted, acks }, { tx, from }: Received<PreAck>) =>
      tx === preCommitted && !acks.includes(from),
    "everyone is committable": ({ acks, participants }) => acks.length === participants.length,
    "enough are committable": (context) =>
      isEnough(context, context.acks.length, context.participants.length),
    "a majority is committable": (context) =>
      needsQuorum(context) && isEnough(context, context.acks.length, context.participants.length),
  },
  delays: {
    ...twoPhase.definition.delays,
    ackTimeout: ({ config }) => config.voteTimeout,
    askInterval: ({ config }) => config.resend,
  },
});

function decide(
  node: ProtocolNode<Message, typeof logEvents, Coordinator>,
  decision: Decision,
): void {
  const tx = node.context.preCommitted;
  node.assign(state.decide(node.context, tx, decision, null, null, node.monotonic));
  twoPhase.writeLog(node);
  twoPhase.announce(node, state.transactionOf(node.context, tx)!);
}

const preCommit = action((node) => {
  const { last: tx, participants } = node.context;
  node.assign({ preCommitted: tx, acks: [] });
  node.persist("preCommitted");
  node.send(participants, { type: "PreCommit", tx, attempt: 0 });
  node.log("pre-commit-sent", { tx });
});

const commit = {
  target: "announcing",
  actions: action((node) => {
    const { preCommitted: tx, acks, participants } = node.context;
    node.log("commit-sent", { tx, silent: participants.filter((id) => !acks.includes(id)) });
    decide(node, "commit");
  }),
} as const;

/** Accepts a decision that the participants made without the coordinator. */
const adopt = {
  guard: "is for this transaction",
  target: "announcing",
  actions: action((node, { type, tx, from }: Received<Commit | Abort>) => {
    const decision = type === "Commit" ? "commit" : "abort";
    node.log("adopted", { tx, from, decision });
    decide(node, decision);
  }),
} as const;

const countAck = {
  guard: "a new acknowledgment",
  actions: action((node, { from }: Received<PreAck>) => {
    node.assign({ acks: [...node.context.acks, from] });
  }),
} as const;

const requestDecision = action((node) => {
  node.send(node.context.participants, { type: "DecisionReq", tx: node.context.preCommitted });
});

const logRequest = action((node) =>
  node.log("coordinator-asks", { tx: node.context.preCommitted }),
);

const { recovering, idle, busy } = twoPhase.chart.states;
const { collecting, announcing } = busy.states;

export const coordinator = machine({
  id: "coordinator",
  initial: "recovering",
  on: twoPhase.chart.on,
  states: {
    recovering: {
      ...recovering,
      always: [{ guard: "has sent a pre-commit", target: "busy.asking" }, ...recovering.always],
    },
    idle,
    busy: {
      ...busy,
      on: { Ack: busy.on.Ack, ClientRequest: twoPhase.otherRequests },
      states: {
        collecting: {
          ...collecting,
          on: {
            No: collecting.on.No,
            Yes: [
              { guard: "all voted yes", target: "preCommitting", actions: twoPhase.countYes },
              { guard: "still collecting", actions: twoPhase.countYes },
            ],
          },
        },
        preCommitting: {
          entry: preCommit,
          always: { guard: "everyone is committable", ...commit },
          after: {
            ackTimeout: [{ guard: "enough are committable", ...commit }, { target: "asking" }],
          },
          on: { Commit: adopt, Abort: adopt, PreAck: countAck },
        },
        asking: {
          entry: [requestDecision, logRequest],
          after: { askInterval: { actions: [requestDecision, restartTimer("askInterval")] } },
          // Once a majority has the pre-commit, every later attempt commits too, so late acknowledgments still count.
          always: { guard: "a majority is committable", ...commit },
          on: { Commit: adopt, Abort: adopt, PreAck: countAck },
        },
        announcing: {
          ...announcing,
          on: {
            ClientRequest: [
              ...twoPhase.otherRequests,
              { target: "collecting", actions: twoPhase.begin },
            ],
          },
        },
      },
    },
  },
});
