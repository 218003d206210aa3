/**
 * A learner in single-decree Paxos (Lamport 2001, §2.3). Acceptors report every acceptance to every learner, and a
 * learner knows that a value is chosen once a majority has accepted the same proposal. Until then, it polls the
 * acceptors in case it missed a message.
 */
import { protocol, type Boot, type Micros, type NodeId, type Received } from "#sdk";
import { completes } from "./ballots.ts";
import type { Accepted, Proposal, PaxosMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** A learner's parameters. Times are local µs. */
export interface LearnerConfig {
  /** How often the learner polls the acceptors until it learns a value. */
  readonly ask: Micros;
}

/** A proposal and the acceptors that have reported accepting it. */
interface Tally extends Proposal {
  readonly by: readonly NodeId[];
}

/** What survives a crash. */
export interface LearnerDisk {
  /** The value that it knows to be chosen. */
  readonly learned: Proposal | null;
  /** A second chosen value, which violates agreement. */
  readonly contradicted: Proposal | null;
}

export interface LearnerContext extends LearnerDisk {
  readonly id: NodeId;
  readonly acceptors: readonly NodeId[];
  readonly config: LearnerConfig;
  /** The tallies for the highest ballots, in descending order. */
  readonly tallies: readonly Tally[];
}

/** How many proposals a learner counts at a time. */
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

/** Returns the acceptors that have reported accepting this proposal. */
function acceptedBy({ tallies }: LearnerContext, { number, value }: Proposal): readonly NodeId[] {
  return tallies.find((tally) => tally.number === number && tally.value === value)?.by ?? [];
}

/** Counts an acceptance and ignores duplicates. */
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

/** Returns whether this acceptance gives its proposal a majority. */
const isChosen = (learner: LearnerContext, accepted: Received<Accepted>) =>
  completes(learner, acceptedBy(learner, accepted), accepted.from);

const { machine, action } = protocol<PaxosMessage, typeof logEvents, LearnerContext>()({
  initialContext: start,
  durable: ["learned", "contradicted"],
  guards: {
    "has learned": ({ learned }) => learned !== null,
    "majority has accepted": isChosen,
    "majority has accepted another value": (learner, accepted: Received<Accepted>) =>
      learner.contradicted === null &&
      accepted.value !== learner.learned?.value &&
      isChosen(learner, accepted),
  },
  delays: { ask: ({ config }) => config.ask },
});

const countAcceptance = action((node, accepted: Received<Accepted>) => {
  node.assign(count(node.context, accepted));
});

const learn = action((node, { number, value }: Accepted) => {
  node.assign({ learned: { number, value } });
  node.persist();
  node.log("learned", { number, value, by: acceptedBy(node.context, { number, value }) });
});

const recordConflict = action((node, { number, value }: Accepted) => {
  node.assign({ contradicted: { number, value } });
  node.persist();
  const by = acceptedBy(node.context, { number, value });
  node.log("contradicted", { number, value, by, learned: node.context.learned! });
});

const askAcceptors = action((node) => {
  node.send(node.context.acceptors, { type: "Ask" });
  node.restartTimer("ask");
});

/** A learner. Its node’s `config` is a `LearnerConfig`. */
export const learner = machine({
  id: "learner",
  initial: "learning",
  states: {
    learning: {
      always: { guard: "has learned", target: "learned" },
      on: {
        Accepted: [
          {
            guard: "majority has accepted",
            target: "learned",
            actions: [countAcceptance, learn],
          },
          { actions: countAcceptance },
        ],
      },
      after: { ask: { actions: askAcceptors } },
    },
    learned: {
      on: {
        Accepted: [
          {
            guard: "majority has accepted another value",
            actions: [countAcceptance, recordConflict],
          },
          { actions: countAcceptance },
        ],
      },
    },
  },
});
