/** Collects the facts for the pictures of the jam factory, of its batch, and of the ballots so far. */
import {
  defineChecks,
  majority,
  ruleOn,
  type Illustration,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import type { AcceptorConfig, AcceptorDisk } from "./acceptor-state.ts";
import type { Ballot, Proposal } from "./messages.ts";
import { binding, type Vote } from "./proposer-state.ts";
import { acceptors, learners, proposers } from "./selectors.ts";
import type { logEvents } from "./text.ts";

/** How many acceptors, proposers, and ballots the pictures have room for. */
const [ACCEPTORS, PROPOSERS, ROUNDS] = [5, 2, 3];
/** How many of the highest ballots are remembered. */
const REMEMBERED = 32;

export interface Acceptor extends AcceptorDisk {
  readonly id: NodeId;
  readonly isDown: boolean;
  readonly isWriting: boolean;
}

export interface Proposer {
  readonly id: NodeId;
  /** Its state, or `down`. */
  readonly state: string;
  readonly wants: string | null;
  readonly ballot: Ballot;
  readonly promises: readonly Vote[];
  /** The reported proposal with the highest ballot. */
  readonly highest: Proposal | null;
  readonly proposal: string | null;
  readonly yeses: number;
}

/** What the first proposer printed on the labels, and what the second one put in the jars. */
export interface Batch {
  readonly label: string | null;
  readonly jam: string | null;
}

export interface Jars extends Batch {
  /** This proposer does both jobs, if she works alone. */
  readonly maker?: NodeId;
}

export interface Learner {
  readonly id: NodeId;
  /** What it has learned. A second value violates agreement. */
  readonly values: readonly string[];
}

export interface Factory {
  readonly acceptors: readonly Acceptor[];
  /** The proposer on the left, and the one on the right unless the learners are there. */
  readonly proposers: readonly Proposer[];
  /** This crashed proposer shares the left side with the first one, who has crashed too. */
  readonly sleeper: Proposer | null;
  readonly learners: readonly Learner[];
  /** Every value that a majority has accepted in one ballot, or null if the picture doesn't tell. */
  readonly chosen: readonly string[] | null;
  readonly batch: Batch | null;
  /** What the proposer on the left printed on the batch's labels, or null if she didn't print them. */
  readonly printed: string | null;
  /** How long a disk write takes, in simulated µs. */
  readonly write: number;
  readonly hasBallots: boolean;
  /** Whether the state of a crashed acceptor is hidden. */
  readonly hasSecrets: boolean;
  /** Whether this is the lab's picture, which has the learners in its top corners. */
  readonly isLab: boolean;
}

/** The acceptors that promised one ballot, and those that accepted its value. */
export interface Round {
  readonly ballot: Ballot;
  readonly value: string | null;
  readonly promised: readonly NodeId[];
  readonly accepted: readonly NodeId[];
}

export interface Rounds {
  /** The proposers, which own the ballots in turn. */
  readonly proposers: readonly NodeId[];
  readonly acceptors: readonly NodeId[];
  readonly rounds: readonly Round[];
}

export interface Duel {
  /** The first and last proposers come with their ballots that got a reply, in ascending order. */
  readonly bidders: readonly {
    readonly id: NodeId;
    readonly state: string;
    readonly ballots: readonly Ballot[];
    readonly hasWaited: boolean;
  }[];
  readonly batch: Batch;
}

interface Records {
  readonly rounds: readonly Round[];
  /** For each value, the most acceptors that have accepted it in one ballot. It outlasts the rounds. */
  readonly support: Readonly<Record<string, number>>;
  /** The first value that each proposer learned. It acts on that value, so a crash doesn't undo it. */
  readonly acted: Readonly<Record<NodeId, string>>;
  /** Whether each proposer backed off after its latest rejection. */
  readonly waited: Readonly<Record<NodeId, boolean>>;
}

/** Records a promise, or an acceptance if there's a value. */
function withReply(records: Records, id: NodeId, ballot: Ballot, value: string | null): Records {
  const old = records.rounds.find((one) => one.ballot === ballot) ?? {
    ballot,
    value,
    promised: [],
    accepted: [],
  };
  const list = value === null ? "promised" : "accepted";
  const round = { ...old, value: value ?? old.value, [list]: [...new Set([...old[list], id])] };
  const rounds = [...records.rounds.filter((one) => one !== old), round];
  const { support } = records;
  return {
    ...records,
    rounds: rounds.toSorted((a, b) => a.ballot - b.ballot).slice(-REMEMBERED),
    support:
      value === null
        ? support
        : { ...support, [value]: Math.max(support[value] ?? 0, round.accepted.length) },
  };
}

const learnersIn = (world: World): Learner[] =>
  learners.all(world).map((node) => {
    const { learned, contradicted } = learners.contextOrDisk(node);
    return { id: node.spec.id, values: [learned, contradicted].flatMap((one) => one?.value ?? []) };
  });

function proposerOf(node: NodeState): Proposer {
  const context = proposers.getContext(node);
  return {
    id: node.spec.id,
    state: node.status === "crashed" ? "down" : node.stateName,
    wants: context?.config.value ?? null,
    ballot: context?.number ?? 0,
    promises: context?.promises.slice(0, majority(ACCEPTORS)) ?? [],
    highest: context ? binding(context) : null,
    proposal: context?.proposal?.value ?? null,
    yeses: context?.acceptedBy.length ?? 0,
  };
}

function batchIn({ acted }: Records, world: World): Batch {
  const [printer = "", filler = ""] = proposers.names(world);
  return { label: acted[printer] ?? null, jam: acted[filler] ?? null };
}

function factoryIn(records: Records, world: World): Factory {
  const all = acceptors.all(world);
  const { support } = records;
  const batch = batchIn(records, world);
  return {
    acceptors: all.slice(0, ACCEPTORS).map((node) => {
      const { promised = 0, accepted = null } = acceptors.contextOrDisk(
        node,
      ) as Partial<AcceptorDisk>;
      return {
        id: node.spec.id,
        promised,
        accepted,
        isDown: node.status === "crashed",
        isWriting: node.stateName === "writing",
      };
    }),
    proposers: proposers.all(world).slice(0, PROPOSERS).map(proposerOf),
    sleeper: null,
    learners: [],
    chosen: Object.keys(support)
      .filter((value) => support[value]! >= majority(all.length))
      .toSorted(),
    batch,
    printed: batch.label,
    write: (all[0]!.spec.config as AcceptorConfig).write,
    hasBallots: world.settings.parameters["ballots"] !== "hidden",
    hasSecrets: false,
    isLab: false,
  };
}

const picture = (
  id: string,
  figure: (records: Records, world: World) => Illustration<unknown> | null,
) =>
  defineChecks<typeof logEvents>().defineMetric<Records>({
    id,
    start: () => ({ rounds: [], support: {}, acted: {}, waited: {} }),
    on: {
      log: {
        promised: (records, { number }, { node }) => withReply(records, node, number, null),
        accepted: (records, { number, value }, { node }) => withReply(records, node, number, value),
        "promise-broken": (records, { number, value }, { node }) =>
          withReply(records, node, number, value),
        "round-refused": (records, { waits }, { node }) => ({
          ...records,
          waited: { ...records.waited, [node]: waits },
        }),
        "round-completed": (records, { value }, { node }) => ({
          ...records,
          acted: { [node]: value, ...records.acted },
        }),
      },
    },
    read: () => [],
    figure,
  });

const TITLE = "The jam factory";

/** Defines a view of the factory, which `change` adapts to a scene's cast. It returns null if they don't fit. */
const factory = (
  id: string,
  change: (facts: Factory, world: World) => Partial<Factory> | null,
  titleOf: (world: World) => string = () => TITLE,
) =>
  picture(id, (records, world) => {
    const facts = factoryIn(records, world);
    const changes = change(facts, world);
    return (
      changes && {
        type: "illustration",
        name: "paxos/factory",
        title: titleOf(world),
        facts: { ...facts, ...changes },
      }
    );
  });

/** Defines a view of the reports that the last proposer compares. */
const podiums = (id: string, hasSecrets: boolean) =>
  picture(id, (records, world): Illustration<Factory> => ({
    type: "illustration",
    name: "paxos/podiums",
    title: "What does p3 hear?",
    facts: {
      ...factoryIn(records, world),
      proposers: proposers.all(world).slice(-1).map(proposerOf),
      hasSecrets,
    },
  }));

const roundsIn = ({ rounds }: Records, world: World): Rounds => ({
  proposers: proposers.names(world),
  acceptors: acceptors.names(world).slice(0, ACCEPTORS),
  rounds: rounds.slice(-ROUNDS),
});

export const pictures = [
  factory("factory", () => ({})),
  // This title would give away the final challenge, so it has its own view.
  factory(
    "factory-version",
    () => ({}),
    ({ settings }) =>
      ruleOn(settings, "adopt-highest-accepted")
        ? TITLE
        : "Bug: a proposer ignores the reported value",
  ),
  // The batch is about each proposer's first round, so it would go stale in the lab.
  factory("factory-lab", (_, world) =>
    acceptors.all(world).length > ACCEPTORS || proposers.all(world).length > PROPOSERS
      ? null
      : { learners: learnersIn(world), batch: null, printed: null, isLab: true },
  ),
  // A question hides what is chosen, and what a crashed acceptor holds.
  factory("factory-question", () => ({ chosen: null, hasSecrets: true })),
  factory("factory-learners", (facts, world) => ({
    proposers: facts.proposers.slice(0, 1),
    learners: learnersIn(world),
    batch: null,
    printed: null,
  })),
  // The last proposer can't know what is chosen until her own ballot succeeds.
  factory("factory-carol", (facts, world) => {
    const carol = proposerOf(proposers.all(world).at(-1)!);
    const made = carol.state === "done" ? carol.proposal : null;
    const isViolated = facts.chosen!.length > 1;
    return {
      proposers: [...facts.proposers.slice(0, 1), carol],
      sleeper: facts.proposers.every(({ state }) => state === "down")
        ? (facts.proposers.slice(1).find(({ id }) => id !== carol.id) ?? null)
        : null,
      chosen: isViolated || carol.state === "done" ? facts.chosen : null,
      batch: { label: made, jam: made },
      printed: null,
      hasSecrets: !isViolated,
    };
  }),
  picture("duel", (records, world): Illustration<Duel> => {
    const nodes = proposers.all(world);
    const all = records.rounds.map(({ ballot }) => ballot);
    const bidders = [...new Set([0, nodes.length - 1])].map((i) => {
      const { id, state } = proposerOf(nodes[i]!);
      const ballots = all.filter((ballot) => (ballot - 1) % nodes.length === i);
      return { id, state, ballots, hasWaited: records.waited[id] === true };
    });
    return {
      type: "illustration",
      name: "paxos/duel",
      title: "Who has the biggest number?",
      facts: { bidders, batch: batchIn(records, world) },
    };
  }),
  picture("jars", (records, world) => ({
    type: "illustration",
    name: "paxos/jars",
    title: "Tonight’s 10,000 jars",
    facts: batchIn(records, world),
  })),
  picture("jars-carol", ({ acted }, world): Illustration<Jars> => {
    const maker = proposers.names(world).at(-1)!;
    const made = acted[maker] ?? null;
    return {
      type: "illustration",
      name: "paxos/jars",
      title: "Tonight’s 10,000 jars",
      facts: { label: made, jam: made, maker },
    };
  }),
  picture("rules", () => ({
    type: "illustration",
    name: "paxos/rules",
    title: "Three ways to ruin a batch",
    facts: null,
  })),
  picture("dodge", () => ({
    type: "illustration",
    name: "paxos/dodge",
    title: "Can p2 dodge fig?",
    facts: null,
  })),
  picture("wall", (records, world) => ({
    type: "illustration",
    name: "paxos/wall",
    title: "A close look at a1",
    facts: factoryIn(records, world),
  })),
  podiums("podiums", false),
  podiums("podiums-question", true),
  picture("history", (records, world) => ({
    type: "illustration",
    name: "paxos/shelves",
    title: "Who accepted what in each ballot?",
    facts: roundsIn(records, world),
  })),
  picture("overlap", (records, world) => ({
    type: "illustration",
    name: "paxos/overlap",
    title: "Two majorities always overlap",
    facts: roundsIn(records, world),
  })),
];
