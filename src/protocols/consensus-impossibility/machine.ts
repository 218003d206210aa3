/**
 * Ben-Or’s consensus on one bit. In each round the nodes exchange votes, then proposals. A node goes on when it has heard n − f, itself
 * among them, and uses all that come in a short while after that. Where no proposal binds it, it takes a fixed value or tosses a coin.
 *
 * Beside the paper: a node that decides tells the others, so that all can stop. And because hands can lose messages, a node that is
 * stuck repeats its own; one that is behind joins the round of such a vote.
 */
import {
  happens,
  listProtocol,
  MILLISECOND,
  ruleOn,
  SECOND,
  type Boot,
  type Micros,
  type NodeEvent,
  type NodeId,
  type Received,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import {
  conclusionOf,
  MAJORITY,
  proposalOf,
  type Bit,
  type Group,
  type Proposed,
} from "./round.ts";

export const PEER = "peer";

/** Which consensus, counted from 1, and which round of it. */
export interface RoundId {
  readonly instance: number;
  readonly round: number;
}

export interface RoundMessage<T extends "Vote" | "Proposal" = "Vote" | "Proposal"> extends RoundId {
  readonly type: T;
  readonly value: Proposed;
  /** Its sender is stuck and repeats it. */
  readonly again?: true;
}

export interface Decided extends RoundId {
  readonly type: "Decided";
  readonly value: Bit;
}

export type BenOrMessage = RoundMessage<"Vote"> | RoundMessage<"Proposal"> | Decided;

/** On disk, so that no node says two things in one round. */
export interface Durable extends RoundId {
  readonly step: "idle" | "voting" | "proposing" | "decided";
  /** Its vote of this round; in the end its decision. */
  readonly value: Bit;
  readonly proposal: Proposed;
}

export interface Peer extends Durable, Settings, Group {
  readonly id: NodeId;
  readonly index: number;
  readonly peers: readonly NodeId[];
  /** What others have said in this round and in later ones. */
  readonly inbox: readonly (RoundMessage & { readonly sender: NodeId })[];
}

function start({ id, peers, members, settings, config, disk }: Boot): Peer {
  const fresh: Durable = { instance: 0, round: 0, step: "idle", value: 0, proposal: null };
  const index = members[PEER]!.indexOf(id);
  return { ...settings, ...(config as Group), ...fresh, ...disk, id, index, peers, inbox: [] };
}

/** The first nodes start with 1, the others with 0. */
function inputOf({ parameters, index, n }: Peer): Bit {
  const ones =
    { "most-1": (n >> 1) + 1, "most-0": (n - 1) >> 1, "all-1": n }[parameters["inputs"]!] ?? 0;
  return index < ones ? 1 : 0;
}

/** How long a node that has heard n − f waits for the rest, in local µs. */
export const waitOf = ({ parameters }: Pick<Settings, "parameters">): Micros =>
  Number(parameters["wait"]) * MILLISECOND;

const compare = (a: RoundId, b: RoundId): number => a.instance - b.instance || a.round - b.round;
const roundIdOf = ({ instance, round }: RoundId): RoundId => ({ instance, round });

/** What it has heard in this step of this round, by sender, itself among them. */
export function heard(peer: Peer): Readonly<Record<NodeId, Proposed>> {
  const type = peer.step === "voting" ? "Vote" : "Proposal";
  const all = { [peer.id]: type === "Vote" ? peer.value : peer.proposal };
  for (const message of peer.inbox)
    if (message.type === type && compare(message, peer) === 0) all[message.sender] = message.value;
  return all;
}

const conclusion = (peer: Peer) => conclusionOf(Object.values(heard(peer)), peer, peer);
const concluded = (peer: Peer): Bit => (conclusion(peer) as { readonly value: Bit }).value;

const { machine, assign, persist, broadcast, reply, log, restart } = listProtocol<
  Peer,
  typeof logEvents,
  BenOrMessage
>()({
  guards: {
    "was voting": ({ step }) => step === "voting",
    "was proposing": ({ step }) => step === "proposing",
    "had decided": ({ step }) => step === "decided",
    "has heard n − f": (peer) => Object.keys(heard(peer)).length >= peer.n - peer.f,
    "f + 1 propose a value": (peer) => conclusion(peer).is === "decides",
    "somebody proposes a value": (peer) => conclusion(peer).is === "adopts",
    "has a coin": ({ parameters }) => parameters["fallback"] === "coin",
    repeats: ({ parameters }) => parameters["repeat"] === "on",
    "sender lacks the decision": ({ step, instance }, message: RoundMessage) =>
      message.again === true && step === "decided" && message.instance === instance,
    "comes late": (peer, message: RoundMessage) =>
      (compare(message, peer) ||
        (peer.step === "decided" || (peer.step === "proposing" && message.type === "Vote")
          ? -1
          : 0)) < 0,
    "others are stuck further on": (peer, vote: RoundMessage) =>
      vote.again === true &&
      compare(vote, peer) > 0 &&
      !(peer.step === "decided" && vote.instance === peer.instance),
    "is news": ({ instance, step }, decided: Decided) =>
      decided.instance > instance || (decided.instance === instance && step !== "decided"),
  },
  delays: { pause: () => SECOND, wait: waitOf, repeat: () => 2 * SECOND },
});

const write = persist(({ instance, round, step, value, proposal }) => ({
  instance,
  round,
  step,
  value,
  proposal,
}));
const voteOf = (peer: Peer): RoundMessage<"Vote"> => ({
  type: "Vote",
  ...roundIdOf(peer),
  value: peer.value,
});
const proposed = (peer: Peer): RoundMessage<"Proposal"> => ({
  type: "Proposal",
  ...roundIdOf(peer),
  value: peer.proposal,
});
const decision = (peer: Peer): Decided => ({
  type: "Decided",
  ...roundIdOf(peer),
  value: peer.value,
});
const toAll = (message: (peer: Peer) => BenOrMessage) =>
  broadcast((peer) => ({ to: peer.peers, message: message(peer) }));
const logData = (peer: Peer) => ({ ...roundIdOf(peer), value: peer.value });

/** Begins a round, and forgets the earlier ones. */
const beginRound = <E>(next: (peer: Peer, event: E) => RoundId & { readonly value: Bit }) =>
  assign((peer, event: E) => {
    const begun = next(peer, event);
    const inbox = peer.inbox.filter((message) => compare(message, begun) >= 0);
    return { ...begun, step: "voting", proposal: null, inbox };
  });

const vote = [write, log("voted", logData), toAll(voteOf)];

const nextInstance = {
  target: "#voting",
  actions: [
    beginRound((peer) => ({ instance: peer.instance + 1, round: 1, value: inputOf(peer) })),
    ...vote,
  ],
};

const nextRound = (
  why: "adopted" | "tossed" | "fellBack",
  value: (peer: Peer, step: NodeEvent) => Bit,
) => ({
  target: "#voting",
  actions: [
    beginRound((peer, step: NodeEvent) => ({
      instance: peer.instance,
      round: peer.round + 1,
      value: value(peer, step),
    })),
    log(why, logData),
    ...vote,
  ],
});

const propose = [
  assign((peer) => ({
    step: "proposing",
    proposal: ruleOn(peer, MAJORITY) ? proposalOf(Object.values(heard(peer)), peer) : peer.value,
  })),
  write,
  log("proposed", (peer) => ({ ...roundIdOf(peer), value: peer.proposal })),
  toAll(proposed),
];

const decide = [
  assign((peer) => ({ step: "decided", value: concluded(peer) })),
  write,
  log("decided", logData),
  toAll(decision),
];

const keep = assign(({ inbox }, { type, instance, round, value, from }: Received<RoundMessage>) => {
  const message = { type, instance, round, value, sender: from };
  const others = inbox.filter(
    (entry) => entry.sender !== from || entry.type !== type || compare(entry, message) !== 0,
  );
  return { inbox: [...others, message] };
});

const handleByRound = [
  { guard: "sender lacks the decision", actions: reply(decision) },
  {
    guard: "comes late",
    actions: log("late", (_, { from, type, round }: Received<RoundMessage>) => ({
      from,
      type,
      round,
    })),
  },
] as const;

const again = (message: (peer: Peer) => RoundMessage) =>
  toAll((peer) => ({ ...message(peer), again: true }));
const collecting = { always: { guard: "has heard n − f", target: "waiting" } } as const;

export const peer = machine({
  id: "peer",
  context: ({ input }) => start(input),
  initial: "idle",
  on: {
    Vote: [
      ...handleByRound,
      {
        guard: "others are stuck further on",
        target: ".voting",
        actions: [
          beginRound((_, message: RoundMessage) => ({
            ...roundIdOf(message),
            value: message.value!,
          })),
          keep,
          ...vote,
        ],
      },
      { actions: keep },
    ],
    Proposal: [...handleByRound, { actions: keep }],
    Decided: {
      guard: "is news",
      target: ".decided",
      actions: [
        assign((_, { instance, round, value }) => ({ instance, round, value, step: "decided" })),
        write,
        log("learned", logData),
      ],
    },
  },
  states: {
    idle: {
      always: [
        { guard: "was voting", target: "voting" },
        { guard: "was proposing", target: "proposing" },
        { guard: "had decided", target: "decided" },
      ],
      after: { pause: nextInstance },
    },
    voting: {
      id: "voting",
      initial: "collecting",
      after: { repeat: { actions: [again(voteOf), restart("repeat")] } },
      states: {
        collecting,
        waiting: { after: { wait: { target: "#proposing", actions: propose } } },
      },
    },
    proposing: {
      id: "proposing",
      initial: "collecting",
      after: { repeat: { actions: [again(voteOf), again(proposed), restart("repeat")] } },
      states: {
        collecting,
        waiting: {
          after: {
            wait: [
              { guard: "f + 1 propose a value", target: "#decided", actions: decide },
              { guard: "somebody proposes a value", ...nextRound("adopted", concluded) },
              {
                guard: "has a coin",
                ...nextRound("tossed", (_, { random }) => (happens(random, 0.5) ? 1 : 0)),
              },
              nextRound("fellBack", ({ parameters }) => (parameters["fallback"] === "1" ? 1 : 0)),
            ],
          },
        },
      },
    },
    decided: { id: "decided", after: { pause: { guard: "repeats", ...nextInstance } } },
  },
});
