/**
 * Two-phase commit, the coordinator (Gray, "Notes on Data Base Operating Systems", 1978; Bernstein, Hadzilacos and
 * Goodman, "Concurrency Control and Recovery in Database Systems", 1987, §7.4, cited as BHG).
 *
 * A transaction changes something at several participants, and either all of them make the change or none. First everybody
 * is asked, and a node that answers Yes gives up the right to decide alone. If all have said Yes the coordinator decides to
 * commit, else to abort; it writes the decision down, and from then on nothing can change it. Then everybody is told until
 * everybody has acknowledged.
 *
 * This variant presumes nothing: start, decision and end are all in the log, and aborts are acknowledged like commits. A
 * coordinator that finds a start without a decision after a crash aborts. Votes that are missing after a timeout count as No;
 * before that, a node that is silent is asked again. Several transactions may be under way; each is numbered. The work travels
 * with the question, as in Sinfonia's minitransactions (Aguilera et al. 2007).
 */
import {
  listProtocol,
  type ClientReply,
  type ClientRequest,
  type NodeEvent,
  type NodeId,
  type Received,
  type StepInput,
} from "#sdk";
import * as state from "./coordinator-state.ts";
import { decide, type CoordinatorContext, type Transaction } from "./coordinator-state.ts";
import {
  decisionMessage,
  type Ack,
  type CommitMessage,
  type Decision,
  type DecisionReq,
  type No,
  type VoteReq,
  type Yes,
} from "./messages.ts";
import type { logEvents } from "./text.ts";

const define = listProtocol<CoordinatorContext, typeof logEvents, CommitMessage>();

/** Its guards and delays. */
export const parts = {
  guards: {
    "nothing to collect": ({ transactions }) => !transactions.some(state.isCollecting),
    "nothing to announce": ({ transactions }) => !transactions.some(state.isOpen),
    "something to announce": ({ transactions }) => transactions.some(state.isOpen),
    "all said yes": (coordinator, vote: Received<Yes>) => state.completes(coordinator, vote),
    "rules a commit out": (coordinator, vote: Received<No>) => state.prevents(coordinator, vote),
    "still collecting": (coordinator, { tx }: Yes | No) =>
      state.transactionOf(coordinator, tx)?.decision === null,
    "a vote is overdue": (coordinator, { monotonic }: StepInput) =>
      state.overdue(coordinator, monotonic) !== null,
    "all have acknowledged": (coordinator, ack: Received<Ack>) => state.endsBy(coordinator, ack),
    "acknowledges a decision": (coordinator, { tx }: Ack) => {
      const transaction = state.transactionOf(coordinator, tx);
      return transaction !== null && transaction.decision !== null && state.isOpen(transaction);
    },
    "begun before": (coordinator, { from, op }: Received<ClientRequest>) =>
      state.begunBy(coordinator, from, op) !== null,
    "out of date": ({ requested }, { from, op }: Received<ClientRequest>) =>
      op <= (requested[from] ?? 0),
    "asks for no transaction": (_, request: ClientRequest) => state.workOf(request) === null,
  },
  delays: {
    voteTimeout: (coordinator, _, { monotonic }) => state.untilOverdue(coordinator, monotonic),
    resendInterval: ({ config }) => config.resend,
  },
} satisfies Parameters<typeof define>[0];

const builder = define(parts);
const { broadcast, assign, log, reply, restart, sendEach } = builder;

/** Writes its log to disk. */
export const persist = builder.persist((coordinator) => ({
  ...state.coordinatorDisk(coordinator),
}));

const voteReq = ({ tx, day, change: by }: Transaction): VoteReq => ({
  type: "VoteReq",
  tx,
  day,
  change: by,
});

/** What a transaction still has to ask or announce, and to whom. */
function unanswered(
  coordinator: CoordinatorContext,
  transaction: Transaction,
): { to: NodeId; message: CommitMessage }[] {
  const { tx, decision } = transaction;
  return decision === null
    ? state.silent(coordinator, transaction).map((to) => ({ to, message: voteReq(transaction) }))
    : state
        .notYetNotified(coordinator, transaction)
        .map((to) => ({ to, message: decisionMessage(tx, decision) }));
}

/** A decision, to everybody who has to hear it and to the client. */
export const announced = (coordinator: CoordinatorContext, transaction: Transaction) => [
  ...unanswered(coordinator, transaction),
  { to: transaction.client, message: answer(transaction) },
];

function answer({ op, decision, why, tx }: Transaction): ClientReply {
  return decision === "commit"
    ? { type: "ClientReply", op, ok: true, value: `T${tx}`, leader: null }
    : { type: "ClientReply", op, ok: false, value: null, leader: null, reason: why ?? "aborted" };
}

/** Writes down, notes and announces what has just been decided. */
function conclude<S extends NodeEvent>(
  which: (coordinator: CoordinatorContext, cause: S) => Transaction | null,
) {
  const decided = (decision: Decision) => (coordinator: CoordinatorContext, cause: S) => {
    const transaction = which(coordinator, cause);
    if (transaction?.decision !== decision) return null;
    const { tx, why, yes, logged: written } = transaction;
    return {
      tx,
      yes,
      of: coordinator.participants.length,
      written,
      ...(why === null ? {} : { why }),
      ...(cause.type === "No" ? { by: cause.from! } : {}),
      silent: state.silent(coordinator, transaction),
    };
  };
  return [
    persist,
    log("decided-commit", decided("commit")),
    log("decided-abort", decided("abort")),
    sendEach((coordinator, cause: S) => {
      const transaction = which(coordinator, cause);
      return transaction && announced(coordinator, transaction);
    }),
  ];
}

const concludeVote = conclude((coordinator, { tx }: Received<Yes | No>) =>
  state.transactionOf(coordinator, tx),
);

/** Requests that begin no transaction. */
export const begins = [
  {
    guard: "asks for no transaction",
    actions: reply((_, { op }: ClientRequest) => ({
      ...{ type: "ClientReply", op, ok: false, value: null, leader: null },
      reason: "ask-a-participant",
    })),
  },
  {
    guard: "begun before",
    actions: reply((coordinator, { from, op }: Received<ClientRequest>) => {
      const begun = state.begunBy(coordinator, from, op)!;
      return begun.decision && answer(begun);
    }),
  },
  { guard: "out of date" },
] as const;

/** The transaction that has begun is the newest. */
export const begin = [
  assign((coordinator, request: Received<ClientRequest>) =>
    state.begin(coordinator, request.from, request.op, state.workOf(request)!, request.monotonic),
  ),
  persist,
  broadcast(({ participants, transactions }) => ({
    to: participants,
    message: voteReq(transactions.at(-1)!),
  })),
  log("transaction-begun", ({ transactions }) => {
    const { tx, client, day, change: by } = transactions.at(-1)!;
    return { tx, client, day, change: by };
  }),
];

/** The chart by itself, for protocols that add to it. */
export const chart = {
  id: "coordinator",
  context: ({ input }) => state.startCoordinator(input),
  initial: "recovering",
  on: {
    DecisionReq: {
      actions: reply((coordinator, { tx }: DecisionReq) => {
        const decision = state.transactionOf(coordinator, tx)?.decision ?? null;
        return decision && decisionMessage(tx, decision);
      }),
    },
  },
  states: {
    recovering: {
      entry: [
        persist,
        log("coordinator-recovered", ({ transactions, abortedAtStart: aborted }) => {
          const open = transactions.filter(state.isAnnouncing).map(({ tx }) => tx);
          if (open.length === 0) return null;
          return { aborted, known: open.filter((tx) => !aborted.includes(tx)) };
        }),
        // Clients whose transactions the crash has undone hear of it, too.
        sendEach((coordinator) =>
          coordinator.transactions
            .filter(state.isAnnouncing)
            .flatMap((transaction) => announced(coordinator, transaction)),
        ),
      ],
      always: [{ guard: "something to announce", target: "busy.announcing" }, { target: "idle" }],
    },
    idle: { on: { ClientRequest: [...begins, { target: "busy", actions: begin }] } },
    busy: {
      initial: "collecting",
      on: {
        ClientRequest: [...begins, { target: ".collecting", actions: begin }],
        Ack: [
          {
            guard: "all have acknowledged",
            actions: [
              assign(state.countNotified),
              persist,
              log("transaction-ended", (coordinator, { tx }: Ack) => ({
                tx,
                decision: state.transactionOf(coordinator, tx)?.decision ?? "abort",
              })),
            ],
          },
          { guard: "acknowledges a decision", actions: assign(state.countNotified) },
        ],
      },
      after: {
        resendInterval: {
          actions: [
            sendEach((coordinator, { monotonic }) =>
              coordinator.transactions
                .filter((transaction) => state.isUnanswered(coordinator, transaction, monotonic))
                .flatMap((transaction) => unanswered(coordinator, transaction)),
            ),
            assign((coordinator, { monotonic }) => state.markResent(coordinator, monotonic)),
            restart("resendInterval"),
          ],
        },
      },
      states: {
        collecting: {
          always: { guard: "nothing to collect", target: "announcing" },
          after: {
            voteTimeout: [
              {
                guard: "a vote is overdue",
                actions: [
                  assign((coordinator, { monotonic }) => {
                    const { tx } = state.overdue(coordinator, monotonic)!;
                    return decide(coordinator, tx, "abort", "no-vote-in-time", null, monotonic);
                  }),
                  // The latest of those whose votes were overdue when the timer rang.
                  ...conclude(
                    ({ transactions }, { monotonic }) =>
                      transactions.findLast(
                        (transaction) =>
                          transaction.why === "no-vote-in-time" &&
                          !transaction.ended &&
                          state.isLate(transaction, monotonic),
                      ) ?? null,
                  ),
                  restart("voteTimeout"),
                ],
              },
              { actions: restart("voteTimeout") },
            ],
          },
          on: {
            Yes: [
              {
                guard: "all said yes",
                actions: [
                  assign((coordinator, { tx, from, monotonic }) =>
                    decide(coordinator, tx, "commit", null, from, monotonic),
                  ),
                  ...concludeVote,
                ],
              },
              { guard: "still collecting", actions: assign(state.countYes) },
            ],
            No: [
              {
                guard: "rules a commit out",
                actions: [
                  assign((coordinator, { tx, from, reason, monotonic }) =>
                    decide(coordinator, tx, "abort", reason, from, monotonic),
                  ),
                  ...concludeVote,
                ],
              },
              { guard: "still collecting", actions: assign(state.countNo) },
            ],
          },
        },
        announcing: { always: { guard: "nothing to announce", target: "#coordinator.idle" } },
      },
    },
  },
} satisfies Parameters<typeof builder.machine>[0];

/** The coordinator. `config` of its node is {@link state.CoordinatorConfig}. */
export const coordinator = builder.machine(chart);
