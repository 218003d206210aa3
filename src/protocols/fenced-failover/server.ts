/**
 * Automatic failover over a shared disk, a server. One of three is primary: it alone uses the disk, serves the clients and beats the
 * drum. The others stand by. A server that hears no drum for a while asks the others for their votes; with more than half it claims the disk
 * and is primary of a new epoch. A server votes once in an epoch and not while it hears a primary, so an epoch belongs to
 * one (majority). That makes nobody stop who is primary already: a pause or a cut, and there are two that believe it. So each
 * request to the disk bears its epoch, and the disk refuses older ones (fencing; Burrows 2006, Kleppmann 2016).
 *
 * A primary numbers the disk's blocks by itself, from what it read when it claimed the disk, as a file system does that is mounted once.
 * Two that do so write over each other. This variant: a primary that the disk does not answer resigns; a tie within an epoch, which
 * the rules exclude, goes to the lower name.
 */
import {
  between,
  listProtocol,
  type ClientReply,
  type ClientRequest,
  type NodeId,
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

const builder = listProtocol<ServerContext, typeof logEvents, FailoverMessage>()({
  guards: {
    "begins here": ({ begins }) => begins,
    "majority: may not decide alone": ({ rules }) => rules[MAJORITY] !== false,
    "majority: more than half": state.hasMajority,
    "is of a newer epoch, and no primary is heard": (server, request: Received<VoteRequest>) =>
      state.grants(server, request, request.monotonic, false),
    "is a repeated candidacy that it grants": (server, request: Received<VoteRequest>) =>
      server.backed.includes(request.from) &&
      state.grants(server, request, request.monotonic, false),
    "somebody hears a primary": ({ objection }) => objection,
    "is for this candidacy": ({ candidacy }, { epoch }: Vote | NoVote | Claimed | Fenced) =>
      epoch === candidacy,
    "is of no older epoch": (server, { epoch }: Heartbeat) => epoch >= server.epoch,
    "is of no older epoch than its own candidacy": ({ candidacy }, { epoch }: Heartbeat) =>
      epoch >= candidacy,
    "is of a newer epoch": (server, { epoch }: Heartbeat) => epoch > server.epoch,
    "is of this epoch, by a lower name": (server, { epoch, from }: Received<Heartbeat>) =>
      epoch === server.epoch && from < server.id,
    "is of this epoch": (server, { epoch }: Written | Value | Fenced) => epoch === server.epoch,
    "is read or write": (_, { operation: { f } }: ClientRequest) => f === "read" || f === "write",
    "is under way": (server, { from, op }: Received<ClientRequest>) =>
      findWrite(server, from, op) === "pending",
    "has been done": (server, { from, op }: Received<ClientRequest>) =>
      findWrite(server, from, op) === "done",
    "waits for the disk": ({ pending }) => pending.length > 0,
    "waits for nothing": ({ pending }) => pending.length === 0,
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
const { broadcast, assign, log, reply, restart, send, sendEach } = builder;

const persist = builder.persist(state.serverDisk);
const sendHeartbeats = broadcast(({ peers, epoch }) => ({
  to: peers,
  message: { type: "Heartbeat", epoch },
}));

const replyTo = (to: NodeId, op: number, reply: Partial<ClientReply>) => ({
  to,
  message: {
    type: "ClientReply",
    op,
    ok: true,
    value: null,
    leader: null,
    ...reply,
  } satisfies ClientReply,
});
const redirectToLeader = send(({ leader }, { from, op }: Received<ClientRequest>) =>
  replyTo(from, op, { ok: false, leader }),
);

const vote = [
  assign((_, { epoch }: VoteRequest) => ({ voted: epoch })),
  persist,
  reply((_, { epoch }: VoteRequest) => ({ type: "Vote", epoch })),
  log("voted", (_, { from, epoch }: Received<VoteRequest>) => ({ for: from, epoch })),
];

const refuseVote = (isPrimary: boolean) => [
  reply((server, { epoch, monotonic }: Received<VoteRequest>) => ({
    type: "NoVote",
    epoch,
    voted: server.voted,
    hears: heardBy(server, monotonic, isPrimary),
  })),
  log("refused-vote", (server, { from, epoch, monotonic }: Received<VoteRequest>) => ({
    for: from,
    epoch,
    voted: server.voted,
    hears: heardBy(server, monotonic, isPrimary) ?? "",
  })),
];

const follow = assign((_, heartbeat: Received<Heartbeat>) =>
  state.follow(heartbeat.from, heartbeat, heartbeat.monotonic),
);
const stepDown = assign((server, { highest }: Fenced) => state.stepDown(server, highest));

/** Comes before it stands: while it still knows whom it has missed. */
const missPrimary = [
  log("hears-nobody", ({ leader, epoch }) => ({ leader: leader ?? "", epoch })),
  assign(state.startCandidacy),
  persist,
];

const giveWay = {
  target: "standby",
  actions: [
    log("gives-way", (server, { from, epoch }: Received<Heartbeat>) => ({
      to: from,
      epoch: server.epoch,
      newer: epoch,
    })),
    follow,
    persist,
  ],
};

/** The disk has answered a request: its client is told. */
const settle = [
  send(({ id, pending }, { client, op, ...answer }: Written | Value) =>
    pending.some((entry) => entry.client === client && entry.op === op)
      ? replyTo(client, op, {
          leader: id,
          ...(answer.type === "Value" ? { value: answer.value } : {}),
        })
      : null,
  ),
  assign((server, { client, op }: Written | Value) => state.settle(server, client, op)),
  restart("patience"),
];

/** A server. `config` of its node is {@link import("./state.ts").ServerConfig}. */
export const server = builder.machine({
  id: "server",
  context: ({ input }) => state.startServer(input),
  initial: "starting",
  on: {
    ClientRequest: { actions: redirectToLeader },
    VoteRequest: [
      // A candidate that can't receive asks again and again. If each vote restarted the timer, nobody else would ever run.
      { guard: "is a repeated candidacy that it grants", actions: vote },
      {
        guard: "is of a newer epoch, and no primary is heard",
        actions: [
          ...vote,
          assign(({ backed }, { from }) => ({ backed: [...backed, from] })),
          // The candidate is given time to use the vote.
          restart("silence"),
        ],
      },
      { actions: refuseVote(false) },
    ],
  },
  states: {
    starting: {
      entry: persist,
      always: [{ guard: "begins here", target: "claiming" }, { target: "standby" }],
    },
    standby: {
      on: {
        Heartbeat: [
          { guard: "is of a newer epoch", actions: [follow, persist, restart("silence")] },
          { guard: "is of no older epoch", actions: [follow, restart("silence")] },
        ],
      },
      after: {
        silence: [
          { guard: "majority: may not decide alone", target: "asking", actions: missPrimary },
          {
            target: "claiming",
            actions: [
              ...missPrimary,
              log("takes-over-alone", ({ candidacy }) => ({ epoch: candidacy })),
            ],
          },
        ],
      },
    },
    asking: {
      entry: [
        log("asks-for-votes", ({ candidacy, peers }) => ({ epoch: candidacy, peers })),
        broadcast(({ peers, candidacy }) => ({
          to: peers,
          message: { type: "VoteRequest", epoch: candidacy },
        })),
      ],
      always: {
        guard: "majority: more than half",
        target: "claiming",
        actions: log("won-majority", ({ candidacy, votes }) => ({ epoch: candidacy, votes })),
      },
      on: {
        Heartbeat: {
          guard: "is of no older epoch",
          target: "standby",
          actions: [follow, persist],
        },
        Vote: {
          guard: "is for this candidacy",
          actions: assign(({ votes }, { from }) =>
            votes.includes(from) ? {} : { votes: [...votes, from] },
          ),
        },
        NoVote: {
          guard: "is for this candidacy",
          actions: [
            assign((server, { voted, hears }: NoVote) => ({
              voted: Math.max(server.voted, voted),
              objection: server.objection || hears !== null,
            })),
            persist,
          ],
        },
      },
      after: {
        voteTimeout: [
          { guard: "somebody hears a primary", target: "standby" },
          // Nobody had enough votes: the next epoch, and not all at once.
          { target: "asking", reenter: true, actions: [assign(state.startCandidacy), persist] },
        ],
      },
    },
    claiming: {
      entry: send(({ disk, candidacy }) => ({
        to: disk,
        message: { type: "Claim", epoch: candidacy },
      })),
      on: {
        // An older primary is shut out by this very claim.
        Heartbeat: {
          guard: "is of no older epoch than its own candidacy",
          target: "standby",
          actions: [follow, persist],
        },
        Claimed: {
          guard: "is for this candidacy",
          target: "primary",
          actions: [
            assign((server, { blocks }: Claimed) => state.becomePrimary(server, blocks)),
            persist,
            log("took-over", ({ epoch, blocks }) => ({ epoch, blocks: blocks.length })),
          ],
        },
        Fenced: {
          guard: "is for this candidacy",
          target: "standby",
          actions: [stepDown, persist],
        },
      },
      after: { voteTimeout: "standby" },
    },
    primary: {
      initial: "serving",
      entry: sendHeartbeats,
      on: {
        VoteRequest: { actions: refuseVote(true) },
        Heartbeat: [
          { guard: "is of a newer epoch", ...giveWay },
          { guard: "is of this epoch, by a lower name", ...giveWay },
        ],
        ClientRequest: [
          { guard: "is under way" },
          {
            guard: "has been done",
            actions: send(({ id }, { from, op }) => replyTo(from, op, { leader: id })),
          },
          {
            guard: "is read or write",
            actions: [
              assign((server, request) => state.accept(server, request.from, request)),
              send(({ disk, pending }) => ({ to: disk, message: pending.at(-1)!.request })),
            ],
          },
          { actions: redirectToLeader },
        ],
        Written: { guard: "is of this epoch", actions: settle },
        Value: { guard: "is of this epoch", actions: settle },
        Fenced: {
          guard: "is of this epoch",
          target: "standby",
          actions: [
            log("fenced-off", ({ epoch }, { highest }: Fenced) => ({ epoch, highest })),
            stepDown,
            persist,
          ],
        },
      },
      after: { heartbeatInterval: { actions: [sendHeartbeats, restart("heartbeatInterval")] } },
      states: {
        serving: { always: { guard: "waits for the disk", target: "waiting" } },
        waiting: {
          always: { guard: "waits for nothing", target: "serving" },
          after: {
            resendInterval: {
              actions: [
                sendEach(({ disk, pending }) =>
                  pending.map(({ request }) => ({ to: disk, message: request })),
                ),
                restart("resendInterval"),
              ],
            },
            patience: {
              target: "#server.standby",
              actions: [
                log("resigned", ({ epoch }) => ({ epoch })),
                assign((server) => state.stepDown(server, 0)),
                persist,
              ],
            },
          },
        },
      },
    },
  },
});
