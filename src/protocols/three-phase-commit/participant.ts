/**
 * Three-phase commit, a participant (Skeen 1981; BHG ch. 7). It votes, locks, logs and obeys as in two-phase commit. While it is
 * prepared it is *uncertain* at first, and *committable* once it has a pre-commit.
 *
 * If it hears nothing for too long it runs the termination protocol as backup coordinator: it collects the others' states and
 * finishes the transaction by the termination rule. Nobody is elected: p1 is the least patient, then p2, and so on. Attempts are
 * numbered, and a participant that has answered one ignores earlier ones.
 *
 * With quorums, timeouts only affect speed. A backup coordinator that lacks a majority repeats its attempt and counts late answers,
 * so one that can't hear the others doesn't keep interrupting them. Participants that do interrupt each other back off exponentially,
 * until one attempt has time to finish.
 *
 * There is one day to book, so a participant is prepared for one transaction at most.
 */
import { listProtocol, ruleOn, type Boot, type Micros, type NodeId, type Received } from "#sdk";
import {
  decisionMessage,
  type Abort,
  type Commit,
  type Decision,
  type Tx,
} from "../two-phase-commit/messages.ts";
import * as state from "../two-phase-commit/participant-state.ts";
import * as twoPhase from "../two-phase-commit/participant.ts";
import { preparedOf } from "../two-phase-commit/selectors.ts";
import type { logEvents } from "./text.ts";
import type { Attempt, Message, PreAck, Report, Stance, State } from "./messages.ts";
import { isEnough, needsQuorum, nextStep } from "./termination.ts";

/** Times are local µs. */
export interface ParticipantConfig extends state.ParticipantConfig {
  /** How long a backup coordinator waits for answers. */
  readonly answerTimeout: Micros;
  /** How much longer each participant waits for a decision than the one before it. */
  readonly stagger: Micros;
}

/** On disk: how far it has come with the last transaction that it voted Yes on. `attempt`: the latest that it has answered. */
export interface Progress extends Attempt, Omit<Report, "restarted"> {}

export interface Participant extends state.ParticipantContext {
  readonly config: ParticipantConfig;
  /** Its place among the participants, from 0. */
  readonly rank: number;
  readonly progress: Progress;
  /** The transaction that it found prepared when it started; 0: none. */
  readonly recovered: Tx;
  /** The last attempt that it started since it booted, or null. */
  readonly started: Attempt | null;
  /** As backup coordinator: the states that it has collected, and who has acknowledged its pre-commit or pre-abort. */
  readonly reports: Readonly<Record<NodeId, Report>>;
  readonly acks: readonly NodeId[];
}

const uncertain = (tx: Tx): Progress => ({ tx, attempt: 0, stance: "uncertain", accepted: -1 });

function start(boot: Boot): Participant {
  const started = state.startParticipant(boot);
  return {
    ...started,
    config: boot.config as ParticipantConfig,
    rank: boot.members["participant"]!.indexOf(boot.id),
    progress: (boot.disk["progress"] as Progress | undefined) ?? uncertain(0),
    recovered: preparedOf(started)[0] ?? 0,
    started: null,
    reports: {},
    acks: [],
  };
}

const sizeOf = ({ peers }: Participant): number => peers.length + 1;
const stepOf = (here: Participant) => nextStep(here, Object.values(here.reports), sizeOf(here));

function reportOf({ progress: { tx, stance, accepted }, recovered }: Participant): Report {
  return { stance, accepted, restarted: recovered === tx };
}

const isCurrent = ({ progress }: Participant, { tx, attempt }: Attempt): boolean =>
  tx === progress.tx && attempt === progress.attempt;

/** Returns whether it can continue its own attempt, which needs quorums and ends when it answers a later one. */
const isLeading = (here: Participant): boolean =>
  needsQuorum(here) && here.started !== null && isCurrent(here, here.started);
const hasAccepted = ({ progress }: Participant): boolean => progress.accepted === progress.attempt;
const isAsking = (here: Participant): boolean => isLeading(here) && !hasAccepted(here);
const isProposing = (here: Participant): boolean => isLeading(here) && hasAccepted(here);
const hasEnoughAcks = (here: Participant): boolean =>
  isEnough(here, here.acks.length, sizeOf(here));

const timeoutOf = ({ config, rank }: Participant): Micros =>
  config.decisionTimeout + rank * config.stagger;

/** With quorums, the timeout doubles with each round of attempts after the first. */
function backoffOf(here: Participant): number {
  const round = Math.floor(here.progress.attempt / sizeOf(here));
  return needsQuorum(here) ? 1 << Math.min(Math.max(0, round - 1), 20) : 1;
}

const { machine, broadcast, assign, log, reply, persist } = listProtocol<
  Participant,
  typeof logEvents,
  Message
>()({
  guards: {
    ...twoPhase.parts.guards,
    "has a pre-commit": ({ progress }) => progress.stance === "committable",
    "has a pre-abort": ({ progress }) => progress.stance === "abortable",
    "a later attempt": ({ progress }, { tx, attempt }: Attempt) =>
      tx === progress.tx && attempt > progress.attempt,
    "no earlier attempt": ({ progress }, { tx, attempt }: Attempt) =>
      tx === progress.tx && attempt >= progress.attempt,
    "its own attempt": isCurrent,
    "a repeated request": (here, request: Attempt) => needsQuorum(here) && isCurrent(here, request),
    "a repeated proposal": (here, proposal: Attempt) =>
      needsQuorum(here) && isCurrent(here, proposal) && hasAccepted(here),
    "a late answer": (here, answer: Attempt) => isAsking(here) && isCurrent(here, answer),
    "a late acknowledgment": (here, ack: Attempt) => isProposing(here) && isCurrent(here, ack),
    "a majority has answered": (here) => isAsking(here) && stepOf(here) !== "wait",
    "a majority has acknowledged": (here) => isProposing(here) && hasEnoughAcks(here),
    "has an open proposal": isProposing,
    "all have answered": (here) => Object.keys(here.reports).length === sizeOf(here),
    "too few have answered": (here) => stepOf(here) === "wait",
    "all are uncertain": (here) => stepOf(here) === "abort",
    "all have acknowledged": ({ reports, acks }) =>
      Object.keys(reports).every((key) => acks.includes(key)),
    "enough have acknowledged": hasEnoughAcks,
    "need not ask the others": (here) => !ruleOn(here, "ask-the-others"),
    "need not ask after a restart": (here) => !ruleOn(here, "ask-after-restart"),
  },
  delays: {
    decisionTimeout: (here) => timeoutOf(here) * backoffOf(here),
    retryInterval: timeoutOf,
    answerTimeout: ({ config }) => config.answerTimeout,
  },
});

/** Changes its progress, and writes that to disk. */
const advance = <E>(how: (here: Participant, cause: E) => Partial<Progress>) => [
  assign((here, cause: E) => ({ progress: { ...here.progress, ...how(here, cause) } })),
  persist(({ progress }) => ({ progress })),
];

// ── Following a coordinator ───────────────────────────────────────────────────────────────────────────────────

const acknowledge = reply((_, { tx, attempt }: Attempt) => ({ type: "PreAck", tx, attempt }));

/** A repeated message doesn't restart the timeout, because its sender may be unable to hear the answers. */
const accept = (stance: Stance) =>
  [
    { guard: "a repeated proposal", actions: acknowledge },
    {
      guard: "no earlier attempt",
      target: ".waiting",
      actions: [
        ...advance((_, { attempt }: Attempt) => ({ attempt, accepted: attempt, stance })),
        acknowledge,
        log("accepted", (_, { tx, from }: Received<Attempt>) => ({ tx, from, stance })),
      ],
    },
  ] as const;

const sendState = reply((here, { tx, attempt }: Attempt) => ({
  type: "State",
  tx,
  attempt,
  ...reportOf(here),
}));

const report = [...advance((_, { attempt }: Attempt) => ({ attempt })), sendState];

// ── Deciding ──────────────────────────────────────────────────────────────────────────────────────────────────

/** What its state points to. */
const decisionOf = ({ progress }: Participant): Decision =>
  progress.stance === "committable" ? "commit" : "abort";

const decide = (which: (here: Participant) => Decision) => [
  assign((here) => state.conclude(here, here.progress.tx, which(here))),
  twoPhase.persist,
];

const decideAlone = {
  target: "#participant.working",
  actions: [
    ...decide(decisionOf),
    log("decided-alone", (here) => ({ tx: here.progress.tx, decision: decisionOf(here) })),
  ],
} as const;

const announce = (which: (here: Participant) => Decision) =>
  broadcast((here) => ({
    to: [here.coordinator, ...here.peers],
    message: decisionMessage(here.progress.tx, which(here)),
  }));

const terminate = (which: (here: Participant) => Decision) =>
  ({
    target: "#participant.working",
    actions: [
      ...decide(which),
      announce(which),
      log("terminated", (here) => ({
        tx: here.progress.tx,
        decision: which(here),
        among: Object.keys(here.reports),
      })),
    ],
  }) as const;

/** Somebody has decided already: the backup coordinator passes that on. */
const passOn = (decision: Decision, noted: "committed" | "aborted") =>
  ({
    guard: "voted yes",
    actions: [
      ...twoPhase.conclude(decision, noted),
      broadcast(({ peers }, { tx, from }: Received<Commit | Abort>) => ({
        to: peers.filter((peer) => peer !== from),
        message: decisionMessage(tx, decision),
      })),
    ],
  }) as const;

// ── As backup coordinator ─────────────────────────────────────────────────────────────────────────────────────

const takeOver = [
  ...advance((here) => {
    if (isLeading(here)) return {};
    const all = sizeOf(here);
    return { attempt: all * (Math.floor(here.progress.attempt / all) + 1) + here.rank };
  }),
  assign((here) =>
    isLeading(here)
      ? {}
      : { started: here.progress, reports: { [here.id]: reportOf(here) }, acks: [] },
  ),
  broadcast(({ peers, progress: { tx, attempt } }) => ({
    to: peers,
    message: { type: "StateReq", tx, attempt },
  })),
  log("took-over", ({ progress }) => ({ tx: progress.tx })),
];

const collect = assign(({ reports }, { from, stance, accepted, restarted }: Received<State>) => ({
  reports: { ...reports, [from]: { stance, accepted, restarted } },
}));

const propose = [
  assign((here) => (isProposing(here) ? {} : { acks: [here.id] })),
  // The reports don't change once it has proposed, so a repeated proposal is the same as the first.
  ...advance((here) => ({
    accepted: here.progress.attempt,
    stance: stepOf(here) === "pre-commit" ? "committable" : "abortable",
  })),
  broadcast(({ peers, progress: { tx, attempt, stance } }) => ({
    to: peers,
    message: { type: stance === "committable" ? "PreCommit" : "PreAbort", tx, attempt },
  })),
  log("proposed", ({ progress: { tx, stance } }) => ({ tx, stance })),
];

const countAck = assign(({ acks }, { from }: Received<PreAck>) => ({
  acks: acks.includes(from) ? acks : [...acks, from],
}));

const giveUp = {
  target: "#participant.prepared.blocked",
  actions: log("too-few", ({ progress }) => ({ tx: progress.tx })),
} as const;

// ── The chart ─────────────────────────────────────────────────────────────────────────────────────────────────

const { onDecisionRequest } = twoPhase;

export const participant = machine({
  id: "participant",
  context: ({ input }) => start(input),
  initial: "recovering",
  on: {
    ...twoPhase.chart.on,
    PreCommit: onDecisionRequest,
    PreAbort: onDecisionRequest,
    StateReq: onDecisionRequest,
  },
  states: {
    recovering: {
      entry: twoPhase.chart.states.recovering.entry,
      always: [
        { guard: "something prepared", target: "prepared.restarted" },
        { target: "working" },
      ],
    },
    working: {},
    prepared: {
      initial: "waiting",
      entry: assign((here) => {
        const tx = preparedOf(here)[0]!;
        return tx === here.progress.tx ? {} : { progress: uncertain(tx) };
      }),
      always: { guard: "nothing prepared", target: "working" },
      on: {
        PreCommit: accept("committable"),
        PreAbort: accept("abortable"),
        StateReq: [
          { guard: "a later attempt", target: ".waiting", actions: report },
          { guard: "a repeated request", actions: sendState },
        ],
      },
      states: {
        waiting: {
          initial: "uncertain",
          after: {
            decisionTimeout: [
              { guard: "need not ask the others", ...decideAlone },
              { target: "backup" },
            ],
          },
          states: {
            uncertain: {
              always: [
                { guard: "has a pre-commit", target: "committable" },
                { guard: "has a pre-abort", target: "abortable" },
              ],
            },
            committable: {},
            abortable: {},
          },
        },
        restarted: {
          always: [
            { guard: "need not ask after a restart", ...decideAlone },
            { target: "blocked" },
          ],
        },
        blocked: {
          entry: twoPhase.requestDecision,
          always: [
            { guard: "a majority has answered", target: "backup.proposing" },
            { guard: "a majority has acknowledged", ...terminate(decisionOf) },
          ],
          after: {
            retryInterval: [
              { guard: "has an open proposal", target: "backup.proposing" },
              { target: "backup" },
            ],
          },
          on: {
            State: { guard: "a late answer", actions: collect },
            PreAck: { guard: "a late acknowledgment", actions: countAck },
          },
        },
        backup: {
          initial: "asking",
          on: { Commit: passOn("commit", "committed"), Abort: passOn("abort", "aborted") },
          states: {
            asking: {
              entry: takeOver,
              always: { guard: "all have answered", target: "choosing" },
              after: { answerTimeout: "choosing" },
              on: { State: { guard: "its own attempt", actions: collect } },
            },
            choosing: {
              always: [
                { guard: "too few have answered", ...giveUp },
                { guard: "all are uncertain", ...terminate(() => "abort") },
                { target: "proposing" },
              ],
            },
            proposing: {
              entry: propose,
              always: { guard: "all have acknowledged", ...terminate(decisionOf) },
              after: {
                answerTimeout: [
                  { guard: "enough have acknowledged", ...terminate(decisionOf) },
                  giveUp,
                ],
              },
              on: { PreAck: { guard: "its own attempt", actions: countAck } },
            },
          },
        },
      },
    },
  },
});
