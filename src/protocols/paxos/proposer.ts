/**
 * Single-decree Paxos, a proposer (Lamport 2001, §2.2). It draws a number of its own, higher than any before, and asks every
 * acceptor to promise it (phase 1). With the promises of a majority it proposes a value: the one of the highest-numbered
 * proposal that any of them has accepted, or its own when none has accepted anything (phase 2). When a majority accepts, the
 * value is chosen. An acceptor that has promised a higher number says so, and the round is given up.
 *
 * Two proposers that always try again at once may keep each other from ever finishing (§2.4). The paper has one of them
 * distinguished by an election that uses chance or time; here chance does it directly: who fails waits for a random while,
 * longer with each failure. Requests go to all acceptors and not to some majority only. A proposer whose round came through
 * proposes again later, as one does to find out what is chosen (§2.3).
 */
import { between, listProtocol, ruleOn, type Received } from "#sdk";
import { completes } from "./ballots.ts";
import type { Accepted, Nack, Promised, PaxosMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./proposer-state.ts";
import { binding, type ProposerContext } from "./proposer-state.ts";

const ofOtherRound = (proposer: ProposerContext, { number }: Promised | Accepted | Nack) =>
  number !== proposer.number;

const { machine, broadcast, assign, log, persist } = listProtocol<
  ProposerContext,
  typeof logEvents,
  PaxosMessage
>()({
  guards: {
    "other round's promise": ofOtherRound,
    "majority has promised": (proposer, { from }: Received<Promised>) =>
      completes(
        proposer,
        proposer.promises.map((promise) => promise.from),
        from,
      ),
    "other round's acceptance": ofOtherRound,
    "majority has accepted": (proposer, { from }: Received<Accepted>) =>
      completes(proposer, proposer.acceptedBy, from),
    "other round's refusal": ofOtherRound,
    "no backoff": (proposer) => !ruleOn(proposer, "backoff"),
  },
  delays: {
    begin: ({ config }, random) => between(random, config.beginLow, config.beginHigh),
    phaseTimeout: ({ config }) => config.phaseTimeout,
    backoff: state.backoffTime,
    again: ({ config }) => config.again,
  },
});

const takePromise = assign(state.takePromise);
const takeAccepted = assign(
  ({ acceptedBy }, { from }: Received<Accepted>): Partial<ProposerContext> =>
    acceptedBy.includes(from) ? {} : { acceptedBy: [...acceptedBy, from] },
);

/** The round is given up, because an acceptor has promised more or because a majority is silent. */
const giveUp = <A extends readonly object[]>(...actions: A) =>
  [
    { guard: "no backoff", target: "preparing", reenter: true, actions },
    { target: "backingOff", actions },
  ] as const;

const refused = [
  { guard: "other round's refusal" },
  ...giveUp(
    log("round-refused", (proposer, { from, promised }: Received<Nack>) => ({
      by: from,
      number: proposer.number,
      promised,
      waits: ruleOn(proposer, "backoff"),
    })),
    assign((proposer, { promised }: Nack) => state.fail(proposer, promised)),
  ),
] as const;

const timedOut = giveUp(
  log("round-timed-out", ({ number, proposal, promises, acceptedBy, acceptors }) => ({
    number,
    phase: proposal === null ? 1 : 2,
    answers: proposal === null ? promises.length : acceptedBy.length,
    acceptors: acceptors.length,
  })),
  assign((proposer) => state.fail(proposer, 0)),
);

/** A proposer. `config` of its node is `ProposerConfig`. */
export const proposer = machine({
  id: "proposer",
  context: ({ input }) => state.startProposer(input),
  initial: "idle",
  states: {
    idle: { after: { begin: "preparing" } },
    preparing: {
      entry: [
        assign(state.beginRound),
        // It is on disk before anybody hears it: after a crash it must not be used for another value.
        persist(({ number }) => ({ number })),
        broadcast(({ acceptors, number }) => ({
          to: acceptors,
          message: { type: "Prepare", number },
        })),
        log("round-begun", ({ number }) => ({ number })),
      ],
      on: {
        Promise: [
          { guard: "other round's promise" },
          { guard: "majority has promised", target: "accepting", actions: takePromise },
          { actions: takePromise },
        ],
        Nack: refused,
      },
      after: { phaseTimeout: timedOut },
    },
    accepting: {
      entry: [
        assign(state.propose),
        broadcast(({ acceptors, proposal }) => ({
          to: acceptors,
          message: { type: "Accept", ...proposal! },
        })),
        log("proposed", (proposer) => ({
          ...proposer.proposal!,
          own: proposer.config.value,
          promised: proposer.promises.map(({ from }) => from),
          bound: binding(proposer),
        })),
      ],
      on: {
        Accepted: [
          { guard: "other round's acceptance" },
          { guard: "majority has accepted", target: "done", actions: takeAccepted },
          { actions: takeAccepted },
        ],
        Nack: refused,
      },
      after: { phaseTimeout: timedOut },
    },
    backingOff: { after: { backoff: "preparing" } },
    done: {
      entry: [
        assign(() => ({ failures: 0 })),
        log("round-completed", ({ proposal, acceptedBy, config }) => ({
          ...proposal!,
          by: acceptedBy,
          own: config.value,
        })),
      ],
      after: { again: "preparing" },
    },
  },
});
