/**
 * Two-phase commit, a participant (BHG §7.4). Asked for its vote it either aborts at once and says No, or locks what the
 * transaction changes, writes its Yes down and says so. From then on it is *prepared*: it may neither commit nor abort by
 * itself and keeps the lock until it hears the decision, also through a crash. When the decision does not come it asks: the
 * coordinator, or with the cooperative termination protocol (BHG §7.4) the other participants, too. Who has not voted yet
 * may still abort, and does when asked; one that is prepared, too, cannot help.
 *
 * Locks are not waited for: who finds one votes No.
 */
import {
  listProtocol,
  ruleOn,
  type ClientReply,
  type ClientRequest,
  type Received,
  type StepInput,
} from "#sdk";
import {
  decisionMessage,
  type Abort,
  type Commit,
  type CommitMessage,
  type Decision,
  type DecisionReq,
  type VoteReq,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./participant-state.ts";
import type { ParticipantContext } from "./participant-state.ts";

/** Whatever is said of a transaction. */
type TransactionRef = Pick<DecisionReq, "tx">;

const define = listProtocol<ParticipantContext, typeof logEvents, CommitMessage>();

/** Its guards and delays. */
export const parts = {
  guards: {
    "something prepared": ({ entries }) => entries.some(state.isPrepared),
    "nothing prepared": ({ entries }) => !entries.some(state.isPrepared),
    "over and forgotten": (participant, { tx }: TransactionRef) =>
      state.isForgotten(participant, tx),
    "voted yes": (participant, { tx }: TransactionRef) =>
      state.entryOf(participant, tx)?.standing === "yes",
    "has aborted": (participant, { tx }: TransactionRef) =>
      state.entryOf(participant, tx)?.standing === "abort",
    "has committed": (participant, { tx }: TransactionRef) =>
      state.entryOf(participant, tx)?.standing === "commit",
    "cannot do it": (participant, work: VoteReq) =>
      state.rejectionReason(participant, work) !== null,
    "still in time": (participant, { monotonic }: StepInput) =>
      !participant.entries.some((entry) => state.isOverdue(participant, entry, monotonic)),
    "may decide alone": (participant) => !ruleOn(participant, "wait-when-prepared"),
  },
  delays: {
    decisionTimeout: (participant, _, { monotonic }) => state.untilOverdue(participant, monotonic),
    askInterval: ({ config }) => config.ask,
  },
} satisfies Parameters<typeof define>[0];

const builder = define(parts);
const { assign, log, reply, restart, sendEach } = builder;

/** Writes its log and its places to disk. */
export const persist = builder.persist((participant) => ({
  ...state.participantDisk(participant),
}));

// ── Votes ─────────────────────────────────────────────────────────────────────────────────────────────────────

const sendYes = reply((_, { tx }: VoteReq) => ({ type: "Yes", tx }));

const sendNo = reply((participant, request: VoteReq) => ({
  type: "No",
  tx: request.tx,
  reason: state.rejectionReason(participant, request) ?? "aborted-before",
}));

const voteYes = [
  assign((participant, request: Received<VoteReq>) =>
    state.prepare(participant, request.tx, request, request.monotonic),
  ),
  persist,
  sendYes,
  log("voted-yes", (participant, { tx, day }: VoteReq) => ({
    tx,
    day,
    written: ruleOn(participant, "log-before-vote"),
  })),
];

// ── Decisions ─────────────────────────────────────────────────────────────────────────────────────────────────

/** Only the coordinator waits for acknowledgements. */
const acknowledge = reply(({ coordinator }, { from, tx }: Received<Commit | Abort>) =>
  from === coordinator ? { type: "Ack", tx } : null,
);

/** It obeys the decision that it has been sent. */
export const conclude = (decision: Decision, noted: "committed" | "aborted") => [
  assign((participant, { tx }: Commit | Abort) => state.conclude(participant, tx, decision)),
  persist,
  acknowledge,
  log(noted, (participant, { tx, from }: Received<Commit | Abort>) => ({
    tx,
    from,
    day: state.entryOf(participant, tx)?.day ?? "",
    peer: from !== participant.coordinator,
  })),
];

const logDamage = (heard: Decision) =>
  log("mixed-outcome", (_, { tx }: Commit | Abort) => ({ tx, heard }));

/** It hears the contrary of what it has done. */
const learnDamage = (heard: Decision) => [
  assign((participant, { tx }: Commit | Abort) => state.learnDamage(participant, tx)),
  persist,
  acknowledge,
  logDamage(heard),
];

const abortUnheard = assign((participant, { tx, monotonic }: Received<TransactionRef>) =>
  state.abortAlone(participant, tx, null, monotonic),
);

/** Noted before the abort, while it still knows what it was prepared for. */
const decideAlone = [
  log("heuristic-abort", (participant, { monotonic }: StepInput) => ({
    txs: participant.entries
      .filter((entry) => state.isOverdue(participant, entry, monotonic))
      .map(({ tx }) => tx),
  })),
  assign((participant, { monotonic }: StepInput) => state.abortOverdue(participant, monotonic)),
  persist,
];

// ── Questions ─────────────────────────────────────────────────────────────────────────────────────────────────

/** Asks what was decided about all that it is prepared for. */
export const requestDecision = sendEach((participant) =>
  participant.entries
    .filter(state.isPrepared)
    .flatMap(({ tx }) =>
      state
        .decisionSources(participant)
        .map((to) => ({ to, message: { type: "DecisionReq", tx } })),
    ),
);

/** It can tell what it has decided or heard, and nothing of what it is only prepared for. */
const answerDecisionReq = reply((participant, { tx }: TransactionRef) => {
  const status = state.entryOf(participant, tx)?.standing;
  return status === "commit" || status === "abort" ? decisionMessage(tx, status) : null;
});

/** What it does when another process wants to know about a transaction. */
export const onDecisionRequest = [
  { guard: "over and forgotten" },
  { guard: "voted yes" },
  { guard: "has aborted", actions: answerDecisionReq },
  { guard: "has committed", actions: answerDecisionReq },
  {
    actions: [
      abortUnheard,
      persist,
      answerDecisionReq,
      log("aborted-when-asked", (_, { tx, from }: Received<TransactionRef>) => ({ tx, from })),
    ],
  },
] as const;

/** What clients want to see may be locked. */
function answerRead(
  participant: ParticipantContext,
  { op, operation }: ClientRequest,
): ClientReply {
  const day = operation.key ?? "";
  const holder = state.holderOf(participant, day);
  const no = { type: "ClientReply", op, ok: false, value: null } as const;
  if (operation.f !== "read") return { ...no, leader: participant.coordinator };
  return holder === null
    ? { type: "ClientReply", op, ok: true, value: participant.free[day] ?? 0, leader: null }
    : { ...no, leader: null, reason: `locked-by-T${holder}` };
}

// ── The chart ─────────────────────────────────────────────────────────────────────────────────────────────────

/** The chart by itself, for protocols that add to it. */
export const chart = {
  id: "participant",
  context: ({ input }) => state.startParticipant(input),
  initial: "recovering",
  on: {
    ClientRequest: {
      actions: [
        reply(answerRead),
        log("read-refused", (participant, { from, operation }) => {
          const day = operation.key ?? "";
          const holder = state.holderOf(participant, day);
          if (operation.f !== "read" || holder === null) return null;
          return { client: from, day, tx: holder };
        }),
      ],
    },
    VoteReq: [
      { guard: "over and forgotten" },
      { guard: "voted yes", actions: sendYes },
      {
        guard: "has aborted",
        actions: reply((_, { tx }: VoteReq) => ({ type: "No", tx, reason: "aborted-before" })),
      },
      { guard: "has committed" },
      {
        guard: "cannot do it",
        actions: [
          log("voted-no", (participant, request: VoteReq) => ({
            tx: request.tx,
            day: request.day,
            why: state.rejectionReason(participant, request) ?? "aborted-before",
            holder: state.holderOf(participant, request.day) ?? 0,
          })),
          assign((participant, request) =>
            state.abortAlone(participant, request.tx, request, request.monotonic),
          ),
          persist,
          sendNo,
        ],
      },
      // A participant that is prepared for another transaction keeps its timer.
      { guard: "something prepared", actions: voteYes },
      { target: ".prepared", actions: voteYes },
    ],
    Commit: [
      { guard: "over and forgotten", actions: acknowledge },
      { guard: "voted yes", actions: conclude("commit", "committed") },
      { guard: "has committed", actions: acknowledge },
      { guard: "has aborted", actions: learnDamage("commit") },
      {
        actions: [
          assign((participant, { tx, monotonic }) =>
            state.abortAlone(participant, tx, null, monotonic, true),
          ),
          persist,
          acknowledge,
          logDamage("commit"),
        ],
      },
    ],
    Abort: [
      { guard: "over and forgotten", actions: acknowledge },
      { guard: "voted yes", actions: conclude("abort", "aborted") },
      { guard: "has aborted", actions: acknowledge },
      { guard: "has committed", actions: learnDamage("abort") },
      // The question may still be on its way: it must not be answered with Yes when it comes.
      { actions: [abortUnheard, persist, acknowledge] },
    ],
    DecisionReq: onDecisionRequest,
  },
  states: {
    recovering: {
      entry: [
        persist,
        log("participant-recovered", ({ entries, undone }) => {
          const prepared = entries.filter(state.isPrepared).map(({ tx }) => tx);
          return prepared.length === 0 && undone.length === 0 ? null : { prepared, undone };
        }),
      ],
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
              { guard: "still in time", actions: restart("decisionTimeout") },
              {
                guard: "may decide alone",
                actions: [...decideAlone, restart("decisionTimeout")],
              },
              { target: "blocked" },
            ],
          },
        },
        blocked: {
          entry: [
            requestDecision,
            log("blocked", (participant) => {
              const prepared = participant.entries.filter(state.isPrepared);
              return {
                txs: prepared.map(({ tx }) => tx),
                days: prepared.map(({ day }) => day),
                asks: state.decisionSources(participant),
              };
            }),
          ],
          after: {
            askInterval: [
              { guard: "may decide alone", actions: [...decideAlone, restart("askInterval")] },
              { actions: [requestDecision, restart("askInterval")] },
            ],
          },
        },
      },
    },
  },
} satisfies Parameters<typeof builder.machine>[0];

/** A participant. `config` of its node is {@link state.ParticipantConfig}. */
export const participant = builder.machine(chart);
