/**
 * The coordinator of two-phase commit (Gray, "Notes on Data Base Operating Systems", 1978; Bernstein, Hadzilacos, and
 * Goodman, "Concurrency Control and Recovery in Database Systems", 1987, §7.4, cited as BHG).
 *
 * The coordinator asks every participant to vote. It commits if they all vote yes, and otherwise it aborts. It logs the
 * decision, which is final from then on, and resends it until every participant has acknowledged it.
 *
 * This is the "presumed nothing" variant: the start, the decision, and the end are all logged, and aborts are
 * acknowledged just like commits. After a crash, a transaction that has no decision in the log is aborted. Several
 * transactions can run at the same time. The work is part of the vote request, as in Sinfonia's minitransactions
 * (Aguilera et al. 2007).
 */
import {
  protocol,
  type ClientReply,
  type ClientRequest,
  type ProtocolNode,
  type Received,
  type StepInput,
} from "#sdk";
import * as state from "./coordinator-state.ts";
import type { CoordinatorContext, Transaction } from "./coordinator-state.ts";
import {
  decisionMessage,
  type Ack,
  type CommitMessage,
  type DecisionReq,
  type No,
  type Yes,
} from "./messages.ts";
import type { logEvents } from "./text.ts";

type Coordinator = ProtocolNode<CommitMessage, typeof logEvents, CoordinatorContext>;

const define = protocol<CommitMessage, typeof logEvents, CoordinatorContext>();

/** The coordinator's definition, which three-phase commit extends. */
export const definition = {
  initialContext: state.startCoordinator,
  durable: ["log", "last", "requested"] as const,
  guards: {
    "nothing to collect": ({ transactions }) => !transactions.some(state.isCollecting),
    "nothing to announce": ({ transactions }) => !transactions.some(state.isOpen),
    "something to announce": ({ transactions }) => transactions.some(state.isOpen),
    "all voted yes": (coordinator, vote: Received<Yes>) => state.completes(coordinator, vote),
    "rules out a commit": (coordinator, vote: Received<No>) => state.prevents(coordinator, vote),
    "still collecting": (coordinator, { tx }: Yes | No) =>
      state.transactionOf(coordinator, tx)?.decision === null,
    "a vote is overdue": (coordinator, { monotonic }: StepInput) =>
      state.overdue(coordinator, monotonic) !== null,
    "is the last acknowledgment": (coordinator, ack: Received<Ack>) =>
      state.endsBy(coordinator, ack),
    "acknowledges a decision": (coordinator, { tx }: Ack) => {
      const transaction = state.transactionOf(coordinator, tx);
      return transaction !== null && transaction.decision !== null && state.isOpen(transaction);
    },
    "is a repeated request": (coordinator, { from, op }: Received<ClientRequest>) =>
      state.begunBy(coordinator, from, op) !== null,
    "is an old request": ({ requested }, { from, op }: Received<ClientRequest>) =>
      op <= (requested[from] ?? 0),
    "is not a transaction": (_, request: ClientRequest) => state.workOf(request) === null,
  },
  delays: {
    voteTimeout: (coordinator, _, { monotonic }) => state.untilOverdue(coordinator, monotonic),
    resendInterval: ({ config }) => config.resend,
  },
} satisfies Parameters<typeof define>[0];

const { machine, action, restartTimer } = define(definition);

/** Brings the log up to date and forces it to disk. */
export function writeLog(node: Coordinator): void {
  node.assign({ log: state.logRecords(node.context) });
  node.persist(...definition.durable);
}

/** Sends the vote request or the decision to each participant that hasn't answered it. */
function sendUnanswered(node: Coordinator, transaction: Transaction): void {
  const { tx, decision, day, change } = transaction;
  if (decision === null)
    node.send(state.silent(node.context, transaction), { type: "VoteReq", tx, day, change });
  else node.send(state.notYetNotified(node.context, transaction), decisionMessage(tx, decision));
}

function resultOf({ op, decision, why, tx }: Transaction): ClientReply {
  return decision === "commit"
    ? { type: "ClientReply", op, ok: true, value: `T${tx}`, leader: null }
    : { type: "ClientReply", op, ok: false, value: null, leader: null, reason: why ?? "aborted" };
}

/** Sends a transaction's decision to the participants and the client. */
export function announce(node: Coordinator, transaction: Transaction): void {
  sendUnanswered(node, transaction);
  node.send(transaction.client, resultOf(transaction));
}

/** Logs and announces the decision that was just made. `veto` is the no vote that caused it, if any. */
function publishDecision(node: Coordinator, tx: number, veto?: Received<No>): void {
  writeLog(node);
  const transaction = state.transactionOf(node.context, tx)!;
  const { decision, why, yes, logged } = transaction;
  node.log(decision === "commit" ? "decided-commit" : "decided-abort", {
    tx,
    yes,
    of: node.context.participants.length,
    written: logged,
    ...(why !== null && { why }),
    ...(veto && { by: veto.from }),
    silent: state.silent(node.context, transaction),
  });
  announce(node, transaction);
}

const recover = action((node) => {
  writeLog(node);
  const { transactions, abortedAtStart: aborted } = node.context;
  const open = transactions.filter(state.isAnnouncing);
  if (open.length === 0) return;
  const known = open.map(({ tx }) => tx).filter((tx) => !aborted.includes(tx));
  node.log("coordinator-recovered", { aborted, known });
  for (const transaction of open) announce(node, transaction);
});

const rejectRequest = action((node, { op }: ClientRequest) => {
  // A client sends a read here only after its participant fails to respond.
  const reason = "the-shop-did-not-answer";
  node.reply({ type: "ClientReply", op, ok: false, value: null, leader: null, reason });
});

const repeatResult = action((node, { from, op }: Received<ClientRequest>) => {
  const transaction = state.begunBy(node.context, from, op)!;
  if (transaction.decision !== null) node.reply(resultOf(transaction));
});

/** The transitions for client requests that don't start a transaction. */
export const otherRequests = [
  { guard: "is not a transaction", actions: rejectRequest },
  { guard: "is a repeated request", actions: repeatResult },
  { guard: "is an old request" },
] as const;

export const begin = action((node, request: Received<ClientRequest>) => {
  const work = state.workOf(request)!;
  node.assign(state.begin(node.context, request.from, request.op, work, node.monotonic));
  writeLog(node);
  const { last: tx, participants } = node.context;
  node.send(participants, { type: "VoteReq", tx, ...work });
  node.log("transaction-begun", { tx, client: request.from, ...work });
});

export const countYes = action((node, vote: Received<Yes>) => {
  node.assign(state.countYes(node.context, vote));
});

const countNo = action((node, vote: Received<No>) => {
  node.assign(state.countNo(node.context, vote));
});

const commit = action((node, { tx, from }: Received<Yes>) => {
  node.assign(state.decide(node.context, tx, "commit", null, from, node.monotonic));
  publishDecision(node, tx);
});

const abortOnVeto = action((node, veto: Received<No>) => {
  const { tx, from, reason } = veto;
  node.assign(state.decide(node.context, tx, "abort", reason, from, node.monotonic));
  publishDecision(node, tx, veto);
});

const abortOnTimeout = action((node) => {
  const { tx } = state.overdue(node.context, node.monotonic)!;
  node.assign(state.decide(node.context, tx, "abort", "no-vote-in-time", null, node.monotonic));
  publishDecision(node, tx);
  node.restartTimer("voteTimeout");
});

const countAck = action((node, ack: Received<Ack>) => {
  node.assign(state.countNotified(node.context, ack));
});

const end = action((node, ack: Received<Ack>) => {
  const { tx } = ack;
  node.assign(state.countNotified(node.context, ack));
  writeLog(node);
  node.log("transaction-ended", { tx, decision: state.transactionOf(node.context, tx)!.decision! });
});

const resend = action((node) => {
  for (const transaction of node.context.transactions)
    if (state.isUnanswered(node.context, transaction, node.monotonic))
      sendUnanswered(node, transaction);
  node.assign(state.markResent(node.context, node.monotonic));
  node.restartTimer("resendInterval");
});

const answerDecisionRequest = action((node, { tx }: DecisionReq) => {
  const decision = state.transactionOf(node.context, tx)?.decision;
  if (decision) node.reply(decisionMessage(tx, decision));
});

/** The coordinator's chart, which three-phase commit extends. */
export const chart = {
  id: "coordinator",
  initial: "recovering",
  on: { DecisionReq: { actions: answerDecisionRequest } },
  states: {
    recovering: {
      entry: recover,
      always: [{ guard: "something to announce", target: "busy.announcing" }, { target: "idle" }],
    },
    idle: { on: { ClientRequest: [...otherRequests, { target: "busy", actions: begin }] } },
    busy: {
      initial: "collecting",
      on: {
        ClientRequest: [...otherRequests, { target: ".collecting", actions: begin }],
        Ack: [
          { guard: "is the last acknowledgment", actions: end },
          { guard: "acknowledges a decision", actions: countAck },
        ],
      },
      after: { resendInterval: { actions: resend } },
      states: {
        collecting: {
          always: { guard: "nothing to collect", target: "announcing" },
          after: {
            voteTimeout: [
              { guard: "a vote is overdue", actions: abortOnTimeout },
              { actions: restartTimer("voteTimeout") },
            ],
          },
          on: {
            Yes: [
              { guard: "all voted yes", actions: commit },
              { guard: "still collecting", actions: countYes },
            ],
            No: [
              { guard: "rules out a commit", actions: abortOnVeto },
              { guard: "still collecting", actions: countNo },
            ],
          },
        },
        announcing: { always: { guard: "nothing to announce", target: "#coordinator.idle" } },
      },
    },
  },
} satisfies Parameters<typeof machine>[0];

/** The coordinator. Its node's `config` must be a {@link state.CoordinatorConfig}. */
export const coordinator = machine(chart);
