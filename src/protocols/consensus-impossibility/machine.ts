/**
 * Ben-Or's protocol for consensus on one bit. In each round, the nodes exchange votes and then proposals. Once a node has
 * heard from n − f nodes, including itself, it waits briefly for stragglers and then moves on. If it received no proposal
 * for a value, it votes for a fixed value or flips a coin.
 *
 * There are two additions to the paper. A node that decides tells its peers, so that they can stop. And because the user
 * can drop messages, a stuck node resends its own, which lets a node that is behind join that round.
 */
import {
  happens,
  MILLISECOND,
  protocol,
  ruleOn,
  SECOND,
  type Boot,
  type Micros,
  type NodeId,
  type ProtocolNode,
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

/** Identifies a consensus instance and one of its rounds. Both are numbered from 1. */
export interface RoundId {
  readonly instance: number;
  readonly round: number;
}

export interface RoundMessage<T extends "Vote" | "Proposal" = "Vote" | "Proposal"> extends RoundId {
  readonly type: T;
  readonly value: Proposed;
  /** Marks a message that a stuck node is resending. */
  readonly again?: true;
}

export interface Decided extends RoundId {
  readonly type: "Decided";
  readonly value: Bit;
}

export type BenOrMessage = RoundMessage<"Vote"> | RoundMessage<"Proposal"> | Decided;

/** The state that is saved to disk, so that a restarted node can't send two different values in one round. */
export interface Durable extends RoundId {
  readonly step: "idle" | "voting" | "proposing" | "decided";
  /** The node's vote in this round, or its decision once it has one. */
  readonly value: Bit;
  readonly proposal: Proposed;
}

export interface Peer extends Durable, Settings, Group {
  readonly id: NodeId;
  readonly index: number;
  readonly peers: readonly NodeId[];
  /** The messages received for this round and later ones. */
  readonly inbox: readonly (RoundMessage & { readonly sender: NodeId })[];
}

function initialContext({ id, peers, members, settings, config }: Boot): Peer {
  const fresh: Durable = { instance: 0, round: 0, step: "idle", value: 0, proposal: null };
  const index = members[PEER]!.indexOf(id);
  return { ...settings, ...(config as Group), ...fresh, id, index, peers, inbox: [] };
}

/** Returns the node's input. The first nodes start with 1, and the rest with 0. */
export function inputOf({ parameters, index, n }: Peer): Bit {
  const ones =
    { "most-1": (n >> 1) + 1, "most-0": (n - 1) >> 1, "all-1": n }[parameters["inputs"]!] ?? 0;
  return index < ones ? 1 : 0;
}

/** Returns how long a node waits for stragglers after it hears from n − f nodes, in local µs. */
export const waitOf = ({ parameters }: Pick<Settings, "parameters">): Micros =>
  Number(parameters["wait"]) * MILLISECOND;

const compare = (a: RoundId, b: RoundId): number => a.instance - b.instance || a.round - b.round;
const roundIdOf = ({ instance, round }: RoundId): RoundId => ({ instance, round });

/** Returns the value that each node, including this one, has sent in the current step. */
export function heard(peer: Peer): Readonly<Record<NodeId, Proposed>> {
  const type = peer.step === "voting" ? "Vote" : "Proposal";
  const all = { [peer.id]: type === "Vote" ? peer.value : peer.proposal };
  for (const message of peer.inbox)
    if (message.type === type && compare(message, peer) === 0) all[message.sender] = message.value;
  return all;
}

const conclusion = (peer: Peer) => conclusionOf(Object.values(heard(peer)), peer, peer);
const proposedValue = (peer: Peer): Bit => (conclusion(peer) as { readonly value: Bit }).value;

const { machine, action } = protocol<BenOrMessage, typeof logEvents, Peer>()({
  initialContext,
  // These fields are one record on disk, so actions rewrite all of them with `node.persist()`.
  durable: ["instance", "round", "step", "value", "proposal"],
  guards: {
    "was voting": ({ step }) => step === "voting",
    "was proposing": ({ step }) => step === "proposing",
    "had decided": ({ step }) => step === "decided",
    "heard from n − f": (peer) => Object.keys(heard(peer)).length >= peer.n - peer.f,
    "f + 1 propose a value": (peer) => conclusion(peer).type === "decides",
    "someone proposes a value": (peer) => conclusion(peer).type === "adopts",
    "has a coin": ({ parameters }) => parameters["fallback"] === "coin",
    repeats: ({ parameters }) => parameters["repeat"] === "on",
    "sender lacks the decision": ({ step, instance }, message: RoundMessage) =>
      message.again === true && step === "decided" && message.instance === instance,
    "is late": (peer, message: RoundMessage) =>
      (compare(message, peer) ||
        (peer.step === "decided" || (peer.step === "proposing" && message.type === "Vote")
          ? -1
          : 0)) < 0,
    "sender is stuck in a later round": (peer, vote: RoundMessage) =>
      vote.again === true &&
      compare(vote, peer) > 0 &&
      !(peer.step === "decided" && vote.instance === peer.instance),
    "is a new decision": ({ instance, step }, decided: Decided) =>
      decided.instance > instance || (decided.instance === instance && step !== "decided"),
  },
  delays: { pause: () => SECOND, wait: waitOf, repeat: () => 2 * SECOND },
});

type PeerNode = ProtocolNode<BenOrMessage, typeof logEvents, Peer, "pause" | "wait" | "repeat">;

/** A value in a particular round. */
type RoundValue = RoundId & { readonly value: Bit };

const roundValueOf = (peer: Peer): RoundValue => ({ ...roundIdOf(peer), value: peer.value });
const voteMessage = (peer: Peer) => ({ type: "Vote", ...roundValueOf(peer) }) as const;
const decidedMessage = (peer: Peer) => ({ type: "Decided", ...roundValueOf(peer) }) as const;
const proposalMessage = (peer: Peer) =>
  ({ type: "Proposal", ...roundIdOf(peer), value: peer.proposal }) as const;

/** Enters a round, discards the messages from earlier rounds, and votes. */
function startRound(node: PeerNode, next: RoundValue): void {
  const inbox = node.context.inbox.filter((message) => compare(message, next) >= 0);
  node.assign({ ...next, step: "voting", proposal: null, inbox });
  node.persist();
  node.log("voted", next);
  node.send(node.context.peers, voteMessage(node.context));
}

/** Adds a message to the inbox, replacing any earlier copy. */
function store(
  node: PeerNode,
  { type, instance, round, value, from }: Received<RoundMessage>,
): void {
  const message = { type, instance, round, value, sender: from };
  const others = node.context.inbox.filter(
    (entry) => entry.sender !== from || entry.type !== type || compare(entry, message) !== 0,
  );
  node.assign({ inbox: [...others, message] });
}

const storeMessage = action(store);

const startInstance = action((node) =>
  startRound(node, { instance: node.context.instance + 1, round: 1, value: inputOf(node.context) }),
);

/** Creates an action that logs `reason` and starts the next round with the vote that `choose` returns. */
const nextRound = (reason: "adopted" | "tossed" | "fellBack", choose: (node: PeerNode) => Bit) =>
  action((node) => {
    const { instance, round } = node.context;
    const next = { instance, round: round + 1, value: choose(node) };
    node.log(reason, next);
    startRound(node, next);
  });

const adoptProposal = nextRound("adopted", ({ context }) => proposedValue(context));
const flipCoin = nextRound("tossed", ({ random }) => (happens(random, 0.5) ? 1 : 0));
const fallBack = nextRound("fellBack", ({ context }) =>
  context.parameters["fallback"] === "1" ? 1 : 0,
);

/** Catches up with a stuck node by joining its round and copying its vote. */
const joinRound = action((node, vote: Received<RoundMessage>) => {
  store(node, vote);
  startRound(node, { ...roundIdOf(vote), value: vote.value! });
});

const propose = action((node) => {
  const { context } = node;
  const votes = Object.values(heard(context));
  const proposal = ruleOn(context, MAJORITY) ? proposalOf(votes, context) : context.value;
  node.assign({ step: "proposing", proposal });
  node.persist();
  node.log("proposed", { ...roundIdOf(context), value: proposal });
  node.send(context.peers, proposalMessage(node.context));
});

const decide = action((node) => {
  node.assign({ step: "decided", value: proposedValue(node.context) });
  node.persist();
  node.log("decided", roundValueOf(node.context));
  node.send(node.context.peers, decidedMessage(node.context));
});

const learnDecision = action((node, { instance, round, value }: Decided) => {
  node.assign({ instance, round, value, step: "decided" });
  node.persist();
  node.log("learned", { instance, round, value });
});

const resend = action((node) => {
  const { context } = node;
  node.send(context.peers, { ...voteMessage(context), again: true });
  if (context.step === "proposing")
    node.send(context.peers, { ...proposalMessage(context), again: true });
  node.restartTimer("repeat");
});

const sendDecision = action((node) => node.reply(decidedMessage(node.context)));
const logLate = action((node, { from, type, round }: Received<RoundMessage>) =>
  node.log("late", { from, type, round }),
);

const handleOldMessage = [
  { guard: "sender lacks the decision", actions: sendDecision },
  { guard: "is late", actions: logLate },
] as const;
const nextInstance = { target: "#voting", actions: startInstance } as const;
const collecting = { always: { guard: "heard from n − f", target: "waiting" } } as const;

export const peer = machine({
  id: "peer",
  initial: "idle",
  on: {
    Vote: [
      ...handleOldMessage,
      { guard: "sender is stuck in a later round", target: ".voting", actions: joinRound },
      { actions: storeMessage },
    ],
    Proposal: [...handleOldMessage, { actions: storeMessage }],
    Decided: { guard: "is a new decision", target: ".decided", actions: learnDecision },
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
      after: { repeat: { actions: resend } },
      states: {
        collecting,
        waiting: { after: { wait: { target: "#proposing", actions: propose } } },
      },
    },
    proposing: {
      id: "proposing",
      initial: "collecting",
      after: { repeat: { actions: resend } },
      states: {
        collecting,
        waiting: {
          after: {
            wait: [
              { guard: "f + 1 propose a value", target: "#decided", actions: decide },
              { guard: "someone proposes a value", target: "#voting", actions: adoptProposal },
              { guard: "has a coin", target: "#voting", actions: flipCoin },
              { target: "#voting", actions: fallBack },
            ],
          },
        },
      },
    },
    decided: { id: "decided", after: { pause: { guard: "repeats", ...nextInstance } } },
  },
});
