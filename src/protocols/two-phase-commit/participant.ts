/**
 * A participant in two-phase commit (BHG §7.4). It either votes no and aborts, or it locks the data, logs its vote, and
 * votes yes. After a yes it is *prepared*: it can't commit or abort on its own, and it keeps the lock until it learns
 * the decision, even across a crash.
 *
 * If the decision is late, the participant asks the coordinator. With cooperative termination, it also asks its peers.
 * A peer that hasn't voted aborts when asked, and a peer that is prepared can't help.
 *
 * A participant never waits for a lock. If the data is locked, it votes no.
 */
import {
  protocol,
  ruleOn,
  type ClientRequest,
  type ProtocolNode,
  type Received,
  type StepInput,
} from "#sdk";
import {
  decisionMessage,
  type Abort,
  type Commit,
  type CommitMessage,
  type DecisionReq,
  type VoteReq,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./participant-state.ts";
import type { ParticipantContext } from "./participant-state.ts";

/** Any message about a transaction. */
type TransactionRef = Pick<DecisionReq, "tx">;

type Participant = ProtocolNode<CommitMessage, typeof logEvents, ParticipantContext>;

const define = protocol<CommitMessage, typeof logEvents, ParticipantContext>();

/** The participant's definition, which three-phase commit extends. */
export const definition = {
  initialContext: state.startParticipant,
  durable: ["log", "free", "floor"] as const,
  guards: {
    "something prepared": ({ entries }) => entries.some(state.isPrepared),
    "nothing prepared": ({ entries }) => !entries.some(state.isPrepared),
    "is forgotten": (participant, { tx }: TransactionRef) => state.isForgotten(participant, tx),
    "voted yes": (participant, { tx }: TransactionRef) =>
      state.entryOf(participant, tx)?.status === "yes",
    "has aborted": (participant, { tx }: TransactionRef) =>
      state.entryOf(participant, tx)?.status === "abort",
    "has committed": (participant, { tx }: TransactionRef) =>
      state.entryOf(participant, tx)?.status === "commit",
    "must vote no": (participant, work: VoteReq) =>
      state.rejectionReason(participant, work) !== null,
    "nothing is overdue": (participant, { monotonic }: StepInput) =>
      !participant.entries.some((entry) => state.isOverdue(participant, entry, monotonic)),
    "may decide alone": (participant) => !ruleOn(participant, "wait-when-prepared"),
  },
  delays: {
    decisionTimeout: (participant, _, { monotonic }) => state.untilOverdue(participant, monotonic),
    askInterval: ({ config }) => config.ask,
  },
} satisfies Parameters<typeof define>[0];

const { machine, action, restartTimer } = define(definition);

/** Brings the log up to date and forces it to disk, along with the stock. */
export function writeLog(node: Participant): void {
  node.assign({ log: state.logRecords(node.context) });
  node.persist(...definition.durable);
}

const recover = action((node) => {
  writeLog(node);
  const { entries, undone } = node.context;
  const prepared = entries.filter(state.isPrepared).map(({ tx }) => tx);
  if (prepared.length > 0 || undone.length > 0)
    node.log("participant-recovered", { prepared, undone });
});

// ── Voting ────────────────────────────────────────────────────────────────────────────────────────────────────

const voteYes = action((node, request: VoteReq) => {
  const { tx, day } = request;
  node.assign(state.prepare(node.context, tx, request, node.monotonic));
  writeLog(node);
  node.reply({ type: "Yes", tx });
  node.log("voted-yes", { tx, day, written: ruleOn(node.context, "log-before-vote") });
});

const voteNo = action((node, request: VoteReq) => {
  const { tx, day } = request;
  const why = state.rejectionReason(node.context, request)!;
  node.log("voted-no", { tx, day, why, holder: state.holderOf(node.context, day) ?? 0 });
  node.assign(state.abortAlone(node.context, tx, request, node.monotonic));
  writeLog(node);
  node.reply({ type: "No", tx, reason: why });
});

const repeatYes = action((node, { tx }: VoteReq) => node.reply({ type: "Yes", tx }));

const repeatNo = action((node, { tx }: VoteReq) =>
  node.reply({ type: "No", tx, reason: "aborted-before" }),
);

// ── Applying the decision ─────────────────────────────────────────────────────────────────────────────────────

type DecisionMessage = Received<Commit | Abort>;

/** Acknowledges a decision if it came from the coordinator. Peers don't wait for acknowledgments. */
function sendAck(node: Participant, { from, tx }: DecisionMessage): void {
  if (from === node.context.coordinator) node.reply({ type: "Ack", tx });
}

/** Aborts a transaction that this participant hasn't voted on, so that a late vote request gets a no. */
function abortUnknown(node: Participant, tx: number, damaged = false): void {
  node.assign(state.abortAlone(node.context, tx, null, node.monotonic, damaged));
  writeLog(node);
}

const acknowledge = action(sendAck);

export const applyDecision = action((node, message: DecisionMessage) => {
  const { type, tx, from } = message;
  node.assign(state.conclude(node.context, tx, type === "Commit" ? "commit" : "abort"));
  writeLog(node);
  sendAck(node, message);
  node.log(type === "Commit" ? "committed" : "aborted", {
    tx,
    from,
    day: state.entryOf(node.context, tx)?.day ?? "",
    peer: from !== node.context.coordinator,
  });
});

/** Handles a decision that contradicts what this participant has already done. */
const reportMixedOutcome = action((node, message: DecisionMessage) => {
  const { type, tx } = message;
  node.assign(state.learnDamage(node.context, tx));
  writeLog(node);
  sendAck(node, message);
  node.log("mixed-outcome", { tx, heard: type === "Commit" ? "commit" : "abort" });
});

const reportUnknownCommit = action((node, message: Received<Commit>) => {
  abortUnknown(node, message.tx, true);
  sendAck(node, message);
  node.log("mixed-outcome", { tx: message.tx, heard: "commit" });
});

const applyUnknownAbort = action((node, message: Received<Abort>) => {
  abortUnknown(node, message.tx);
  sendAck(node, message);
});

const abortHeuristically = action((node) => {
  const { context, monotonic } = node;
  const overdue = context.entries.filter((entry) => state.isOverdue(context, entry, monotonic));
  node.log("heuristic-abort", { txs: overdue.map(({ tx }) => tx) });
  node.assign(state.abortOverdue(context, monotonic));
  writeLog(node);
});

// ── Termination ───────────────────────────────────────────────────────────────────────────────────────────────

/** Asks for the decision on every prepared transaction. */
export const requestDecision = action((node) => {
  for (const { tx } of node.context.entries.filter(state.isPrepared))
    node.send(state.decisionSources(node.context), { type: "DecisionReq", tx });
});

const logBlocked = action((node) => {
  const prepared = node.context.entries.filter(state.isPrepared);
  node.log("blocked", {
    txs: prepared.map(({ tx }) => tx),
    days: prepared.map(({ day }) => day),
    asks: state.decisionSources(node.context),
  });
});

const replyWith = (decision: "commit" | "abort") =>
  action((node, { tx }: TransactionRef) => node.reply(decisionMessage(tx, decision)));

const abortWhenAsked = action((node, { tx, from }: Received<TransactionRef>) => {
  abortUnknown(node, tx);
  node.reply({ type: "Abort", tx });
  node.log("aborted-when-asked", { tx, from });
});

/** The transitions for a peer's question about a transaction. A prepared participant has no answer. */
export const onDecisionRequest = [
  { guard: "is forgotten" },
  { guard: "voted yes" },
  { guard: "has aborted", actions: replyWith("abort") },
  { guard: "has committed", actions: replyWith("commit") },
  { actions: abortWhenAsked },
] as const;

/** Answers a read unless the day is locked. Other requests are redirected to the coordinator. */
const answerClient = action((node, { from, op, operation }: Received<ClientRequest>) => {
  const { free, coordinator } = node.context;
  const day = operation.key ?? "";
  const tx = state.holderOf(node.context, day);
  const refusal = { type: "ClientReply", op, ok: false, value: null, leader: null } as const;
  if (operation.f !== "read") node.reply({ ...refusal, leader: coordinator });
  else if (tx === null) node.reply({ ...refusal, ok: true, value: free[day] ?? 0 });
  else {
    node.reply({ ...refusal, reason: `locked-by-T${tx}` });
    node.log("read-refused", { client: from, day, tx });
  }
});

/** The participant's chart, which three-phase commit extends. */
export const chart = {
  id: "participant",
  initial: "recovering",
  on: {
    ClientRequest: { actions: answerClient },
    VoteReq: [
      { guard: "is forgotten" },
      { guard: "voted yes", actions: repeatYes },
      { guard: "has aborted", actions: repeatNo },
      { guard: "has committed" },
      { guard: "must vote no", actions: voteNo },
      // A participant that is prepared for another transaction keeps its timer.
      { guard: "something prepared", actions: voteYes },
      { target: ".prepared", actions: voteYes },
    ],
    Commit: [
      { guard: "is forgotten", actions: acknowledge },
      { guard: "voted yes", actions: applyDecision },
      { guard: "has committed", actions: acknowledge },
      { guard: "has aborted", actions: reportMixedOutcome },
      { actions: reportUnknownCommit },
    ],
    Abort: [
      { guard: "is forgotten", actions: acknowledge },
      { guard: "voted yes", actions: applyDecision },
      { guard: "has aborted", actions: acknowledge },
      { guard: "has committed", actions: reportMixedOutcome },
      { actions: applyUnknownAbort },
    ],
    DecisionReq: onDecisionRequest,
  },
  states: {
    recovering: {
      entry: recover,
      always: [{ guard: "something prepared", target: "prepared.blocked" }, { target: "working" }],
    },
    working: {},
    prepared: {
      initial: "waiting",
      always: { guard: "nothing prepared", target: "working" },
      states: {
        waiting: {
          after: {
            decisionTimeout: [
              { guard: "nothing is overdue", actions: restartTimer("decisionTimeout") },
              {
                guard: "may decide alone",
                actions: [abortHeuristically, restartTimer("decisionTimeout")],
              },
              { target: "blocked" },
            ],
          },
        },
        blocked: {
          entry: [requestDecision, logBlocked],
          after: {
            askInterval: [
              {
                guard: "may decide alone",
                actions: [abortHeuristically, restartTimer("askInterval")],
              },
              { actions: [requestDecision, restartTimer("askInterval")] },
            ],
          },
        },
      },
    },
  },
} satisfies Parameters<typeof machine>[0];

/** A participant. Its node's `config` must be a {@link state.ParticipantConfig}. */
export const participant = machine(chart);
