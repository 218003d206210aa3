/**
 * Three-phase commit, the coordinator (Skeen 1981; BHG ch. 7). It collects votes and announces its decision as in two-phase commit.
 * But between the last Yes and the commit it sends a pre-commit and waits for the acknowledgements. So nobody commits while a running
 * participant is still uncertain.
 *
 * The participants may finish without it. So once it has sent a pre-commit it may not abort by itself, and after a crash it asks
 * them. It decides one transaction at a time: a client whose request comes meanwhile has to repeat it.
 */
import {
  listProtocol,
  type Boot,
  type NodeId,
  type Received,
  type Settings,
  type StepInput,
} from "#sdk";
import * as state from "../two-phase-commit/coordinator-state.ts";
import * as twoPhase from "../two-phase-commit/coordinator.ts";
import type { Abort, Commit, Decision, Tx } from "../two-phase-commit/messages.ts";
import type { logEvents } from "./text.ts";
import type { Message, PreAck } from "./messages.ts";
import { isEnough, needsQuorum } from "./termination.ts";

export interface Coordinator extends state.CoordinatorContext, Pick<Settings, "parameters"> {
  /** On disk: the last transaction for which it has sent a pre-commit; 0 before the first. */
  readonly preCommitted: Tx;
  /** Who has acknowledged that. */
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

const { machine, broadcast, assign, log, restart, sendEach, persist } = listProtocol<
  Coordinator,
  typeof logEvents,
  Message
>()({
  guards: {
    ...twoPhase.parts.guards,
    "has sent a pre-commit": ({ transactions }) => transactions.some(state.isCollecting),
    "is about it": ({ preCommitted }, { tx }: Commit | Abort) => tx === preCommitted,
    "a new acknowledgement": ({ preCommitted, acks }, { tx, from }: Received<PreAck>) =>
      tx === preCommitted && !acks.includes(from),
    "all are committable": ({ acks, participants }) => acks.length === participants.length,
    "enough are committable": (here) => isEnough(here, here.acks.length, here.participants.length),
    "a majority is committable": (here) =>
      needsQuorum(here) && isEnough(here, here.acks.length, here.participants.length),
  },
  delays: {
    ...twoPhase.parts.delays,
    ackTimeout: ({ config }) => config.voteTimeout,
    askInterval: ({ config }) => config.resend,
  },
});

const preCommit = [
  assign(({ last }) => ({ preCommitted: last, acks: [] })),
  persist(({ preCommitted }) => ({ preCommitted })),
  broadcast(({ participants, last }) => ({
    to: participants,
    message: { type: "PreCommit", tx: last, attempt: 0 },
  })),
  log("pre-commit-sent", ({ last }) => ({ tx: last })),
];

const decide = (decision: Decision) => [
  assign((here, { monotonic }: StepInput) =>
    state.decide(here, here.preCommitted, decision, null, null, monotonic),
  ),
  twoPhase.persist,
  sendEach((here) => twoPhase.announced(here, state.transactionOf(here, here.preCommitted)!)),
];

const commit = {
  target: "announcing",
  actions: [
    log("commit-sent", ({ preCommitted, acks, participants }) => ({
      tx: preCommitted,
      silent: participants.filter((participant) => !acks.includes(participant)),
    })),
    ...decide("commit"),
  ],
} as const;

const adopt = (decision: Decision) =>
  ({
    guard: "is about it",
    target: "announcing",
    actions: [
      log("adopted", (_, { tx, from }: Received<Commit | Abort>) => ({ tx, from, decision })),
      ...decide(decision),
    ],
  }) as const;
const adopts = { Commit: adopt("commit"), Abort: adopt("abort") };

const countAck = {
  guard: "a new acknowledgement",
  actions: assign(({ acks }, { from }: Received<PreAck>) => ({ acks: [...acks, from] })),
} as const;

const requestDecision = broadcast(({ participants, preCommitted }) => ({
  to: participants,
  message: { type: "DecisionReq", tx: preCommitted },
}));

const { recovering, idle, busy } = twoPhase.chart.states;
const { collecting, announcing } = busy.states;

export const coordinator = machine({
  id: "coordinator",
  context: ({ input }) => start(input),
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
      on: { Ack: busy.on.Ack, ClientRequest: twoPhase.begins },
      states: {
        collecting: {
          ...collecting,
          on: {
            No: collecting.on.No,
            Yes: [
              { guard: "all said yes", target: "preCommitting", actions: assign(state.countYes) },
              { guard: "still collecting", actions: assign(state.countYes) },
            ],
          },
        },
        preCommitting: {
          entry: preCommit,
          always: { guard: "all are committable", ...commit },
          after: {
            ackTimeout: [{ guard: "enough are committable", ...commit }, { target: "asking" }],
          },
          on: { ...adopts, PreAck: countAck },
        },
        asking: {
          entry: [
            requestDecision,
            log("coordinator-asks", ({ preCommitted }) => ({ tx: preCommitted })),
          ],
          after: { askInterval: { actions: [requestDecision, restart("askInterval")] } },
          // Once a majority has the pre-commit, every later attempt commits too, so late acknowledgments still count.
          always: { guard: "a majority is committable", ...commit },
          on: { ...adopts, PreAck: countAck },
        },
        announcing: {
          ...announcing,
          on: {
            ClientRequest: [...twoPhase.begins, { target: "collecting", actions: twoPhase.begin }],
          },
        },
      },
    },
  },
});
