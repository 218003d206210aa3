/**
 * Single-decree Paxos, an acceptor (Lamport 2001, §2.2). Asked to promise a number that is higher than any that it has
 * promised, it does, and says what it has accepted. It accepts every proposal unless it has promised a higher number (P1a).
 * To what it must refuse it answers with the number that it has promised, so that nobody waits in vain. Both what it has
 * promised and what it has accepted go to disk before it answers anybody (§2.5), learners that ask included, and the answer
 * leaves only when the disk is done; meanwhile it serves others.
 */
import {
  listProtocol,
  ruleOn,
  type NodeEvent,
  type NodeId,
  type TypedEffectParams,
  type Received,
} from "#sdk";
import * as state from "./acceptor-state.ts";
import type { AcceptorContext } from "./acceptor-state.ts";
import type {
  Accept,
  Accepted,
  Ask,
  Prepare,
  Promised,
  Proposal,
  PaxosMessage,
} from "./messages.ts";
import type { logEvents } from "./text.ts";

const builder = listProtocol<AcceptorContext, typeof logEvents, PaxosMessage>()({
  guards: {
    "asked before": ({ promised }, { number }: Prepare) => number === promised,
    "has promised more": (acceptor, prepare: Prepare) => !state.mayPromise(acceptor, prepare),
    "has promised a higher number": (acceptor, accept: Accept) =>
      !state.mayAccept(acceptor, accept),
    "does not write": (acceptor) => !ruleOn(acceptor, "durable-acceptor"),
    "is writing": ({ withheld }) => withheld.length > 0,
    "more to write": ({ withheld }, { monotonic }: NodeEvent) =>
      withheld.some(({ due }) => due > monotonic),
  },
  delays: {
    /** Until the next writing is done. */
    write: ({ withheld, config }, _, { monotonic }) => {
      const next = withheld.find(({ due }) => due > monotonic);
      return next ? next.due - monotonic : config.write;
    },
  },
});
const { assign, log, restart, reply, sendEach } = builder;

const persist = builder.persist(state.acceptorDisk);

// ── Answers ───────────────────────────────────────────────────────────────────────────────────────────────────

type Answers = TypedEffectParams<PaxosMessage>["sendEach"];

/** That it has accepted a proposal, to whom it matters. */
const acceptedTo = (to: readonly NodeId[], { number, value }: Proposal): Answers => {
  const message: Accepted = { type: "Accepted", number, value };
  return to.map((receiver) => ({ to: receiver, message }));
};

const answerPrepare = ({ accepted }: AcceptorContext, { from, number }: Received<Prepare>) => [
  { to: from, message: { type: "Promise", number, accepted } satisfies Promised },
];
const answerAccept = ({ learners }: AcceptorContext, accept: Received<Accept>) =>
  acceptedTo([accept.from, ...learners], accept);
/** Nothing accepted is no answer: silence says as much. */
const replyToAsk = ({ accepted }: AcceptorContext, { from }: Received<Ask>) =>
  accepted === null ? [] : acceptedTo([from], accepted);

// ── What it does ──────────────────────────────────────────────────────────────────────────────────────────────

const promise = [
  log("promised", (acceptor, { from, number }: Received<Prepare>) => ({
    to: from,
    number,
    accepted: acceptor.accepted,
    written: ruleOn(acceptor, "durable-acceptor"),
  })),
  assign(state.promise),
] as const;

/** Noted before it accepts, while it still knows what it had promised. */
const acceptance =
  (promiseKept: boolean) =>
  (acceptor: AcceptorContext, { number, value }: Accept) =>
    number >= acceptor.promised === promiseKept
      ? {
          number,
          value,
          promised: acceptor.promised,
          written: ruleOn(acceptor, "durable-acceptor"),
        }
      : null;

const accept = [
  log("accepted", acceptance(true)),
  log("promise-broken", acceptance(false)),
  assign(state.accept),
] as const;

const refuse = [
  reply(({ promised }, { number }: Received<Prepare | Accept>) => ({
    type: "Nack",
    number,
    promised,
  })),
  log("refused", ({ promised }, { type, from, number }: Received<Prepare | Accept>) => ({
    what: type,
    from,
    number,
    promised,
  })),
] as const;

/** The answer leaves when what it says is on disk. */
const writeThen = <M>(answer: (acceptor: AcceptorContext, request: Received<M>) => Answers) =>
  [
    assign((acceptor, request: Received<M>) => {
      const due = request.monotonic + acceptor.config.write;
      return { withheld: [...acceptor.withheld, { due, sends: answer(acceptor, request) }] };
    }),
    persist,
  ] as const;

const answerWritten = [
  sendEach(({ withheld }, { monotonic }: NodeEvent) =>
    withheld.filter(({ due }) => due <= monotonic).flatMap(({ sends }) => sends),
  ),
  assign(({ withheld }, { monotonic }: NodeEvent) => ({
    withheld: withheld.filter(({ due }) => due > monotonic),
  })),
] as const;

/** An acceptor. `config` of its node is `AcceptorConfig`. */
export const acceptor = builder.machine({
  id: "acceptor",
  context: ({ input }) => state.startAcceptor(input),
  initial: "ready",
  entry: log("acceptor-recovered", (acceptor) =>
    acceptor.promised === 0 ? null : state.acceptorDisk(acceptor),
  ),
  on: {
    Ask: [
      {
        guard: "is writing",
        // It leaves when everything written so far is safe.
        actions: assign((acceptor, message) => {
          const { due } = acceptor.withheld.at(-1)!;
          return {
            withheld: [...acceptor.withheld, { due, sends: replyToAsk(acceptor, message) }],
          };
        }),
      },
      { actions: sendEach(replyToAsk) },
    ],
    Prepare: [
      // A copy of a request that it has answered.
      { guard: "asked before" },
      { guard: "has promised more", actions: refuse },
      { guard: "does not write", actions: [...promise, sendEach(answerPrepare)] },
      { guard: "is writing", actions: [...promise, ...writeThen(answerPrepare)] },
      { target: ".writing", actions: [...promise, ...writeThen(answerPrepare)] },
    ],
    Accept: [
      { guard: "has promised a higher number", actions: refuse },
      { guard: "does not write", actions: [...accept, sendEach(answerAccept)] },
      { guard: "is writing", actions: [...accept, ...writeThen(answerAccept)] },
      { target: ".writing", actions: [...accept, ...writeThen(answerAccept)] },
    ],
  },
  states: {
    ready: {},
    writing: {
      after: {
        write: [
          { guard: "more to write", actions: [...answerWritten, restart("write")] },
          { target: "ready", actions: answerWritten },
        ],
      },
    },
  },
});
