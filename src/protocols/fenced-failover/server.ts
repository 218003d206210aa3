/**
 * A server in automatic failover over a shared disk. The primary uses the disk, serves clients, and sends heartbeats. A
 * standby that stops hearing them asks for votes, and with a majority it claims the disk for a new epoch. A server votes
 * once per epoch and never while it hears a primary, so each epoch has one primary. That doesn't stop an old primary
 * that was paused or cut off, so every disk request carries its epoch, and the disk rejects older ones (fencing; Burrows
 * 2006, Kleppmann 2016).
 *
 * Like a single-host file system, a primary allocates blocks based on what it read when it claimed the disk, so two
 * primaries overwrite each other. In this variant, a primary resigns if the disk doesn't respond. If the majority rule
 * is off and two primaries share an epoch, the one with the lower ID wins.
 */
import {
  between,
  protocol,
  type ClientReply,
  type ClientRequest,
  type NodeId,
  type ProtocolNode,
  type Received,
} from "#sdk";
import type {
  Claimed,
  FailoverMessage,
  Fenced,
  Heartbeat,
  NoVote,
  Value,
  Vote,
  VoteRequest,
  Written,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import { heardBy, findWrite, MAJORITY, type ServerContext } from "./state.ts";

const { machine, action, restartTimer } = protocol<
  FailoverMessage,
  typeof logEvents,
  ServerContext
>()({
  initialContext: state.startServer,
  durable: ["epoch", "voted"],
  guards: {
    "is the initial primary": ({ begins }) => begins,
    "needs a majority": ({ rules }) => rules[MAJORITY] !== false,
    "has a majority": state.hasMajority,
    "can grant the vote": (server, request: Received<VoteRequest>) =>
      state.grants(server, request, request.monotonic, false),
    "can vote for this candidate again": (server, request: Received<VoteRequest>) =>
      server.backed.includes(request.from) &&
      state.grants(server, request, request.monotonic, false),
    "a peer hears a primary": ({ objection }) => objection,
    "is for this candidacy": ({ candidacy }, { epoch }: Vote | NoVote | Claimed | Fenced) =>
      epoch === candidacy,
    "isn't from an older epoch": (server, { epoch }: Heartbeat) => epoch >= server.epoch,
    "isn't older than this candidacy": ({ candidacy }, { epoch }: Heartbeat) => epoch >= candidacy,
    "is from a newer epoch": (server, { epoch }: Heartbeat) => epoch > server.epoch,
    "is from this epoch and a lower ID": (server, { epoch, from }: Received<Heartbeat>) =>
      epoch === server.epoch && from < server.id,
    "is from this epoch": (server, { epoch }: Written | Value | Fenced) => epoch === server.epoch,
    "is read or write": (_, { operation: { f } }: ClientRequest) => f === "read" || f === "write",
    "is in progress": (server, { from, op }: Received<ClientRequest>) =>
      findWrite(server, from, op) === "pending",
    "is already done": (server, { from, op }: Received<ClientRequest>) =>
      findWrite(server, from, op) === "done",
    "has pending requests": ({ pending }) => pending.length > 0,
    "has no pending requests": ({ pending }) => pending.length === 0,
  },
  delays: {
    silence: state.electionTimeout,
    voteTimeout: ({ config }, random) =>
      between(random, config.voteTimeout, 2 * config.voteTimeout),
    heartbeatInterval: ({ config }) => config.heartbeat,
    resendInterval: ({ config }) => config.resend,
    patience: ({ config }) => config.timeout,
  },
});

type Server = ProtocolNode<FailoverMessage, typeof logEvents, ServerContext>;

function replyTo(node: Server, client: NodeId, op: number, reply: Partial<ClientReply>): void {
  node.send(client, { type: "ClientReply", op, ok: true, value: null, leader: null, ...reply });
}

const redirect = action((node, { from, op }: Received<ClientRequest>) =>
  replyTo(node, from, op, { ok: false, leader: node.context.leader }),
);

const vote = action((node, { from, epoch }: Received<VoteRequest>) => {
  node.assign({ voted: epoch });
  node.reply({ type: "Vote", epoch });
  node.log("voted", { for: from, epoch });
});

/** Remembers the candidate and gives it time to use the vote. */
const backCandidate = action((node, { from }: Received<VoteRequest>) => {
  node.assign({ backed: [...node.context.backed, from] });
  node.restartTimer("silence");
});

const refuseVote = (isPrimary: boolean) =>
  action((node, { from, epoch }: Received<VoteRequest>) => {
    const { voted } = node.context;
    const hears = heardBy(node.context, node.monotonic, isPrimary);
    node.reply({ type: "NoVote", epoch, voted, hears });
    node.log("refused-vote", { for: from, epoch, voted, hears: hears ?? "" });
  });

const follow = action((node, heartbeat: Received<Heartbeat>) =>
  node.assign(state.follow(heartbeat.from, heartbeat, node.monotonic)),
);

const logTimeout = action((node) => {
  const { leader, epoch } = node.context;
  node.log("hears-nobody", { leader: leader ?? "", epoch });
});

const startCandidacy = action((node) => node.assign(state.startCandidacy(node.context)));

const logTakeover = action((node) =>
  node.log("takes-over-alone", { epoch: node.context.candidacy }),
);

const requestVotes = action((node) => {
  const { candidacy: epoch, peers } = node.context;
  node.log("asks-for-votes", { epoch, peers });
  node.send(peers, { type: "VoteRequest", epoch });
});

const countVote = action((node, { from }: Received<Vote>) => {
  const { votes } = node.context;
  if (!votes.includes(from)) node.assign({ votes: [...votes, from] });
});

const recordRefusal = action((node, { voted, hears }: NoVote) =>
  node.assign({
    voted: Math.max(node.context.voted, voted),
    objection: node.context.objection || hears !== null,
  }),
);

const logMajority = action((node) =>
  node.log("won-majority", { epoch: node.context.candidacy, votes: node.context.votes }),
);

const claimDisk = action((node) =>
  node.send(node.context.disk, { type: "Claim", epoch: node.context.candidacy }),
);

const becomePrimary = action((node, { blocks }: Claimed) => {
  node.assign(state.becomePrimary(node.context, blocks));
  node.log("took-over", { epoch: node.context.epoch, blocks: blocks.length });
});

const sendHeartbeats = action((node) =>
  node.send(node.context.peers, { type: "Heartbeat", epoch: node.context.epoch }),
);

const confirmAgain = action((node, { from, op }: Received<ClientRequest>) =>
  replyTo(node, from, op, { leader: node.context.id }),
);

const forwardToDisk = action((node, request: Received<ClientRequest>) => {
  node.assign(state.accept(node.context, request.from, request));
  node.send(node.context.disk, node.context.pending.at(-1)!.request);
});

const resendToDisk = action((node) => {
  for (const { request } of node.context.pending) node.send(node.context.disk, request);
  node.restartTimer("resendInterval");
});

/** Passes the disk's reply on to the client. */
const answerClient = action((node, answer: Written | Value) => {
  const { client, op } = answer;
  const { id, pending } = node.context;
  if (pending.some((entry) => entry.client === client && entry.op === op))
    replyTo(node, client, op, {
      leader: id,
      ...(answer.type === "Value" && { value: answer.value }),
    });
  node.assign(state.settle(node.context, client, op));
  node.restartTimer("patience");
});

const logFenced = action((node, { highest }: Fenced) =>
  node.log("fenced-off", { epoch: node.context.epoch, highest }),
);

const stepDown = action((node, { highest }: Fenced) =>
  node.assign(state.stepDown(node.context, highest)),
);

const resign = action((node) => {
  node.log("resigned", { epoch: node.context.epoch });
  node.assign(state.stepDown(node.context, 0));
});

const logYield = action((node, { from, epoch }: Received<Heartbeat>) =>
  node.log("gives-way", { to: from, epoch: node.context.epoch, newer: epoch }),
);

/** A server. Its node's `config` is a {@link import("./state.ts").ServerConfig}. */
export const server = machine({
  id: "server",
  initial: "starting",
  on: {
    ClientRequest: { actions: redirect },
    VoteRequest: [
      // A candidate that can't receive keeps asking. If each vote restarted the timer, no other server would ever run.
      { guard: "can vote for this candidate again", actions: vote },
      { guard: "can grant the vote", actions: [vote, backCandidate] },
      { actions: refuseVote(false) },
    ],
  },
  states: {
    starting: {
      entry: action((node) => node.persist()),
      always: [{ guard: "is the initial primary", target: "claiming" }, { target: "standby" }],
    },
    standby: {
      on: {
        Heartbeat: {
          guard: "isn't from an older epoch",
          actions: [follow, restartTimer("silence")],
        },
      },
      after: {
        silence: [
          { guard: "needs a majority", target: "asking", actions: [logTimeout, startCandidacy] },
          { target: "claiming", actions: [logTimeout, startCandidacy, logTakeover] },
        ],
      },
    },
    asking: {
      entry: requestVotes,
      always: { guard: "has a majority", target: "claiming", actions: logMajority },
      on: {
        Heartbeat: { guard: "isn't from an older epoch", target: "standby", actions: follow },
        Vote: { guard: "is for this candidacy", actions: countVote },
        NoVote: { guard: "is for this candidacy", actions: recordRefusal },
      },
      after: {
        voteTimeout: [
          { guard: "a peer hears a primary", target: "standby" },
          // No candidate won, so try again in the next epoch. The random timeout keeps candidates from colliding.
          { target: "asking", reenter: true, actions: startCandidacy },
        ],
      },
    },
    claiming: {
      entry: claimDisk,
      on: {
        // Heartbeats from an older primary are ignored, because this claim will fence it.
        Heartbeat: { guard: "isn't older than this candidacy", target: "standby", actions: follow },
        Claimed: { guard: "is for this candidacy", target: "primary", actions: becomePrimary },
        Fenced: { guard: "is for this candidacy", target: "standby", actions: stepDown },
      },
      after: { voteTimeout: "standby" },
    },
    primary: {
      initial: "serving",
      entry: sendHeartbeats,
      on: {
        VoteRequest: { actions: refuseVote(true) },
        Heartbeat: [
          { guard: "is from a newer epoch", target: "standby", actions: [logYield, follow] },
          {
            guard: "is from this epoch and a lower ID",
            target: "standby",
            actions: [logYield, follow],
          },
        ],
        ClientRequest: [
          { guard: "is in progress" },
          { guard: "is already done", actions: confirmAgain },
          { guard: "is read or write", actions: forwardToDisk },
          { actions: redirect },
        ],
        Written: { guard: "is from this epoch", actions: answerClient },
        Value: { guard: "is from this epoch", actions: answerClient },
        Fenced: { guard: "is from this epoch", target: "standby", actions: [logFenced, stepDown] },
      },
      after: {
        heartbeatInterval: { actions: [sendHeartbeats, restartTimer("heartbeatInterval")] },
      },
      states: {
        serving: { always: { guard: "has pending requests", target: "waiting" } },
        waiting: {
          always: { guard: "has no pending requests", target: "serving" },
          after: {
            resendInterval: { actions: resendToDisk },
            patience: { target: "#server.standby", actions: resign },
          },
        },
      },
    },
  },
});
