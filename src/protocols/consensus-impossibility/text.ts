/** The text that this protocol shows to learners. */
import { integerRange, type LogEvents, type NodeId, type Parameter, type Rule } from "#sdk";
import { ADOPT, ENOUGH_PROPOSALS, MAJORITY, type Bit, type Proposed } from "./round.ts";

// What the nodes tell of themselves. For a child, they are friends who choose a game by letter: 1 is football, 0 is tag.

export interface RoundData<V = Bit> {
  readonly instance: number;
  readonly round: number;
  readonly value: V;
}

export const shown = (value: Proposed): string => (value === null ? "?" : String(value));
export const gameOf = (bit: Bit): string => (bit === 1 ? "football" : "tag");

const source = "Ben-Or 1983";

export const logEvents = {
  voted: (node, { round, value }: RoundData) => ({
    eli5: `${node} writes to the others: “I want ${gameOf(value)}.”`,
    expert: `${node} votes ${value} in round ${round}.`,
    weight: "detail",
  }),
  proposed: (node, { value }: RoundData<Proposed>) => ({
    eli5: `${node} writes: “${value === null ? "I cannot tell what most of us want" : `Most of us want ${gameOf(value)}`}.”`,
    expert: value === null ? `${node} proposes no value.` : `${node} proposes ${value}.`,
    source,
  }),
  adopted: (node, { value }: RoundData) => ({
    eli5: `Somebody has seen that most want ${gameOf(value)}. So ${node} wants it too.`,
    expert: `${node} has heard a proposal for ${value}, but too few to decide. It adopts ${value}.`,
    source,
  }),
  fellBack: (node, { value }: RoundData) => ({
    label: "fixed value",
    eli5: `${node} cannot tell what most want, and picks ${gameOf(value)} as agreed.`,
    expert: `No proposal binds ${node}, so it takes the fixed value ${value}.`,
    source: "Fischer, Lynch & Paterson 1985",
  }),
  tossed: (node, { value }: RoundData) => ({
    eli5: `${node} tosses a coin: ${gameOf(value)}!`,
    expert: `No proposal binds ${node}, so it tosses a coin: ${value}.`,
    source,
  }),
  decided: (node, { round, value }: RoundData) => ({
    eli5: `${node} is sure now: they play ${gameOf(value)}.`,
    expert: `${node} decides ${value} in round ${round}.`,
    source,
    weight: "turn",
  }),
  learned: (node, { value }: RoundData) => ({
    eli5: `${node} reads that it is settled: ${gameOf(value)}.`,
    expert: `${node} is told that ${value} was decided, and decides it too.`,
    source,
  }),
  late: (node, data: { readonly from: NodeId; readonly type: string; readonly round: number }) => ({
    eli5: `A letter from ${data.from} comes too late. ${node} has gone on already.`,
    expert: `The ${data.type.toLowerCase()} of ${data.from} for round ${data.round} reaches ${node} too late.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// The promises’ cards, and what is said when one is broken.

export const invariantInfo = {
  agreement: {
    id: "agreement",
    title: "Agreement: no two nodes decide differently",
    eli5: "All friends settle on the same game.",
    source: "Fischer, Lynch & Paterson 1985",
  },
  validity: {
    id: "validity",
    title: "Validity: the decision is some node’s input",
    eli5: "They settle on a game that one of them wanted.",
    source: "Ben-Or 1983",
  },
};

interface Decision {
  readonly node: NodeId;
  readonly value: Bit;
}

export const verdicts = {
  split: (a: Decision, b: Decision) => ({
    eli5: `${a.node} goes out to play ${gameOf(a.value)}, and ${b.node} to play ${gameOf(b.value)}.`,
    expert: `${a.node} has decided ${a.value}, and ${b.node} has decided ${b.value}.`,
  }),
  unwanted: (node: NodeId, value: Bit) => ({
    eli5: `${node} goes out to play ${gameOf(value)}, which nobody wanted.`,
    expert: `${node} has decided ${value}, which was no node’s input.`,
  }),
};

/** What the inspector’s rows are for. */
export const help = {
  instance: "Which consensus this is. Each begins anew from the inputs.",
  round: "Messages of earlier rounds are ignored, those of later ones kept.",
  value: "What it votes for in this round. In the end: its decision.",
  proposal: "The value for which it has seen a majority of all nodes, or “?”.",
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: MAJORITY,
    label: "majority",
    eli5: "Say “most of us want this” only if you have read it from most of your friends.",
    expert:
      "A node proposes a value only if more than n/2 have voted for it. Off: it proposes its own vote, so one round has proposals for both values.",
    source: "Ben-Or 1983",
    realWorld:
      "Raft keeps the same rule for its elections: a leader needs the votes of a majority, so a term has at most one (Ongaro and Ousterhout 2014).",
  },
  {
    id: ENOUGH_PROPOSALS,
    label: "enough proposals",
    eli5: "Go out to play only when so many have said it that no friend can miss it.",
    expert:
      "A node decides only on f + 1 proposals. Off: one is enough, and the others may never hear of that one.",
    source: "Ben-Or 1983",
    realWorld:
      "In Paxos a value is chosen only when a majority has accepted it, for the same reason (Lamport, Paxos Made Simple, 2001).",
  },
  {
    id: ADOPT,
    label: "adopt",
    eli5: "If a friend writes “most of us want this”, want it too. Somebody may be outside already.",
    expert:
      "A node that hears a proposal for a value votes for it next, because another node may have decided it. Off: it falls back as if it had heard none.",
    source: "Ben-Or 1983",
    realWorld:
      "A Paxos proposer must take over the latest accepted value that it hears of: invariant P2c (Lamport, Paxos Made Simple, 2001).",
  },
];

// What a learner may set, and what that does.

const inMs = (...values: readonly number[]) =>
  values.map((ms) => ({ value: String(ms), label: `${ms} ms` }));

export const parameters: readonly Parameter[] = [
  {
    id: "scheduler",
    label: "Scheduler",
    help: "Which messages are held back when they arrive. None is lost.",
    values: [
      { value: "random", label: "Random", help: "Each is held for up to 100 ms, by chance." },
      { value: "prompt", label: "Immediate", help: "None is held back." },
      { value: "hostile", label: "Hostile", help: "It holds back what would let the nodes agree." },
    ],
  },
  {
    id: "fallback",
    range: integerRange(0, 1),
    label: "Fallback value",
    help: "What a node votes next when it has heard no proposal for a value.",
    values: [
      { value: "0", label: "0" },
      { value: "1", label: "1" },
      { value: "coin", label: "Coin flip" },
    ],
  },
  {
    id: "inputs",
    label: "Inputs",
    help: "What the nodes start with, from the next consensus on.",
    values: [
      { value: "most-1", label: "Mostly 1" },
      { value: "most-0", label: "Mostly 0" },
      { value: "all-1", label: "All 1" },
      { value: "all-0", label: "All 0" },
    ],
  },
  {
    id: "wait",
    range: integerRange(1, 1_000, "ms"),
    label: "Wait for stragglers",
    help: "How long a node that has heard n − f waits for the others.",
    values: inMs(20, 100, 200, 400),
  },
  {
    id: "limit",
    range: integerRange(0, 2_000, "ms"),
    label: "Maximum added delay",
    help: "How long the scheduler may hold a message back at most.",
    values: [{ value: "none", label: "None" }, ...inMs(150, 300)],
  },
  {
    id: "nodes",
    range: integerRange(3, 9),
    label: "Nodes",
    help: "How many there are, n, and how many of them may crash, f. A plain number tolerates as many crashes as it can.",
    atStart: true,
    values: [
      { value: "3-1", label: "3 (f = 1)" },
      { value: "5-1", label: "5 (f = 1)" },
      { value: "5-2", label: "5 (f = 2)" },
      { value: "7-3", label: "7 (f = 3)", costly: true },
    ],
  },
  {
    id: "crashes",
    label: "Tolerated crashes",
    help: "Sets f directly. It has to be less than half of the nodes.",
    atStart: true,
    excludeFromSearch: true,
    range: integerRange(1, 4),
    values: [
      { value: "auto", label: "Set by “Nodes”" },
      { value: "1", label: "1" },
    ],
  },
  {
    id: "repeat",
    label: "Repeat",
    help: "Whether a new consensus begins one second after each decision.",
    atStart: true,
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
];
