/**
 * Single-decree Paxos, a learner (Lamport 2001, §2.3). Every acceptor tells every learner what it accepts; when more than half
 * have accepted the same proposal, its value is chosen, and the learner knows it. What it may have missed it asks for.
 */
import { listProtocol, type Boot, type Micros, type NodeId, type Received } from "#sdk";
import { completes } from "./ballots.ts";
import type { Accepted, Proposal, PaxosMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** A learner's parameters. Times are local µs. */
export interface LearnerConfig {
  /** While it does not know what is chosen, it asks the acceptors this often. */
  readonly ask: Micros;
}

/** Who has said to have accepted a proposal. */
interface Tally extends Proposal {
  readonly by: readonly NodeId[];
}

/** What survives a crash. */
export interface LearnerDisk {
  /** The value that it knows to be chosen. */
  readonly learned: Proposal | null;
  /** Another value that a majority has accepted, too: what must never be. */
  readonly contradicted: Proposal | null;
}

export interface LearnerContext extends LearnerDisk {
  readonly id: NodeId;
  readonly acceptors: readonly NodeId[];
  readonly config: LearnerConfig;
  /** By number, the highest first; only the newest few. */
  readonly tallies: readonly Tally[];
}

/** So many proposals are counted at once. */
const REMEMBERED = 8;

function start({ id, members, config, disk }: Boot): LearnerContext {
  const { learned = null, contradicted = null } = disk as Partial<LearnerDisk>;
  return {
    id,
    acceptors: members["acceptor"] ?? [],
    config: config as LearnerConfig,
    tallies: [],
    learned,
    contradicted,
  };
}

/** Who has accepted this proposal, as far as it has heard. */
function acceptedBy({ tallies }: LearnerContext, { number, value }: Proposal): readonly NodeId[] {
  return tallies.find((tally) => tally.number === number && tally.value === value)?.by ?? [];
}

/** It counts an acceptance. Received twice, it counts once. */
function count(learner: LearnerContext, accepted: Received<Accepted>): Partial<LearnerContext> {
  const { number, value, from } = accepted;
  const by = acceptedBy(learner, accepted);
  if (by.includes(from)) return {};
  const others = learner.tallies.filter(
    (tally) => tally.number !== number || tally.value !== value,
  );
  const tallies = [...others, { number, value, by: [...by, from] }]
    .toSorted((a, b) => b.number - a.number)
    .slice(0, REMEMBERED);
  return { tallies };
}

/** With this acceptance, more than half of all acceptors have accepted the proposal. */
const isChosen = (learner: LearnerContext, accepted: Received<Accepted>) =>
  completes(learner, acceptedBy(learner, accepted), accepted.from);

const builder = listProtocol<LearnerContext, typeof logEvents, PaxosMessage>()({
  guards: {
    "knows already": ({ learned }) => learned !== null,
    "majority has accepted": isChosen,
    "majority has accepted another value": (learner, accepted: Received<Accepted>) =>
      learner.contradicted === null &&
      accepted.value !== learner.learned?.value &&
      isChosen(learner, accepted),
  },
  delays: { ask: ({ config }) => config.ask },
});
const { broadcast, assign, log, restart } = builder;

const countAcceptance = assign(count);
const persist = builder.persist(({ learned, contradicted }) => ({ learned, contradicted }));
const chosen = (learner: LearnerContext, { number, value }: Accepted) => ({
  number,
  value,
  by: acceptedBy(learner, { number, value }),
});

/** A learner. `config` of its node is `LearnerConfig`. */
export const learner = builder.machine({
  id: "learner",
  context: ({ input }) => start(input),
  initial: "learning",
  states: {
    learning: {
      always: { guard: "knows already", target: "learned" },
      on: {
        Accepted: [
          {
            guard: "majority has accepted",
            target: "learned",
            actions: [
              countAcceptance,
              assign((_, { number, value }: Accepted) => ({ learned: { number, value } })),
              persist,
              log("learned", chosen),
            ],
          },
          { actions: countAcceptance },
        ],
      },
      after: {
        ask: {
          actions: [
            broadcast(({ acceptors }) => ({ to: acceptors, message: { type: "Ask" } })),
            restart("ask"),
          ],
        },
      },
    },
    learned: {
      on: {
        Accepted: [
          {
            guard: "majority has accepted another value",
            actions: [
              countAcceptance,
              assign((_, { number, value }: Accepted) => ({ contradicted: { number, value } })),
              persist,
              log("contradicted", (learner, accepted: Accepted) => ({
                ...chosen(learner, accepted),
                learned: learner.learned!,
              })),
            ],
          },
          { actions: countAcceptance },
        ],
      },
    },
  },
});
