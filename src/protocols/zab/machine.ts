/**
 * Zab, as in Junqueira, Reed, and Serafini 2011. An elected server finds the latest history in a majority (discovery),
 * gets a majority to store it (synchronization), and only then proposes new transactions (broadcast). The paper doesn't
 * specify the election. Here, the first server whose timer fires asks the servers that have no leader to follow it.
 */
import {
  between,
  isCrashExperimentOn,
  MILLISECOND,
  protocol,
  RESTART_DELAY,
  ruleOn,
  SECOND,
} from "#sdk";
import type { logEvents } from "./text.ts";
import * as follower from "./follower.ts";
import { compare, follows, lastZxid } from "./history.ts";
import * as leader from "./leader.ts";
import type { ReceivedMessage, ZabMessage } from "./messages.ts";
import { EMPTY, NO_GAPS, quorumOf, SYNC, UNATTACHED, type Server } from "./state.ts";

type OfEpoch = Pick<ReceivedMessage<"CEpoch">, "epoch" | "from">;
type Request = ReceivedMessage<"ClientRequest">;

const isCurrent = (server: Server, { epoch }: OfEpoch) =>
  epoch === server.currentEpoch && epoch === server.acceptedEpoch;
const hasQuorum = (server: Server) => server.heard.length + 1 >= quorumOf(server);
const isNew = (server: Server, proposal: ReceivedMessage<"Propose">) =>
  isCurrent(server, proposal) && compare(proposal.transaction.zxid, lastZxid(server.history)) > 0;

const { machine, action, restartTimer } = protocol<ZabMessage, typeof logEvents, Server>()({
  initialContext: ({ id, peers, settings }) => ({
    ...EMPTY,
    ...settings,
    ...UNATTACHED,
    id,
    peers,
  }),
  durable: ["acceptedEpoch", "currentEpoch", "history", "state"],
  guards: {
    "older epoch": ({ acceptedEpoch }, { epoch }: OfEpoch) => epoch < acceptedEpoch,
    "newer epoch": ({ acceptedEpoch }, { epoch }: OfEpoch) => epoch > acceptedEpoch,
    "accepted epoch": ({ acceptedEpoch }, { epoch }: OfEpoch) => epoch === acceptedEpoch,
    "current epoch": isCurrent,
    "same offer": (server, { epoch, from }: OfEpoch) =>
      epoch === server.acceptedEpoch && from === server.leader,
    "misses nothing": (server, ping: ReceivedMessage<"Ping">) =>
      isCurrent(server, ping) && compare(lastZxid(server.history), ping.last) >= 0,
    "leaves a gap": (server, proposal: ReceivedMessage<"Propose">) =>
      ruleOn(server, NO_GAPS) &&
      isNew(server, proposal) &&
      !follows(proposal.transaction.zxid, lastZxid(server.history)),
    "new proposal": isNew,
    "higher id": ({ id }, { from }: ReceivedMessage<"Nominate">) => from > id,
    // Servers answer a stalled nomination but don't wait for its sender, which may be unable to receive.
    stalled: (_, { stalled }: ReceivedMessage<"Nominate">) => stalled === true,
    "stalled, with a higher id": ({ id }, { from, stalled }: ReceivedMessage<"Nominate">) =>
      stalled === true && from > id,
    quorum: hasQuorum,
    "quorum is synchronized": (server) => hasQuorum(server) || !ruleOn(server, SYNC),
    increment: (_, { operation }: Request) => operation.f !== "read",
    "read, and not behind the client": ({ state }, { operation, seen }: Request) =>
      operation.f === "read" && compare(state.zxid, seen) >= 0,
    "drill is due": (server) =>
      isCrashExperimentOn(server) &&
      server.peers.every((peer) => {
        const acked = server.acks[peer];
        return acked !== undefined && compare(acked, lastZxid(server.history)) === 0;
      }),
  },
  delays: {
    electionTimeout: (_, random) => between(random, 300 * MILLISECOND, 1.2 * SECOND),
    leaderTimeout: () => 2 * SECOND,
    retryInterval: () => 500 * MILLISECOND,
    pingInterval: () => 600 * MILLISECOND,
    quorumTimeout: () => 2.5 * SECOND,
    restartDelay: () => RESTART_DELAY,
  },
});

/** Resends the current phase's request to the peers that haven't replied. */
const retry = (send: (node: follower.ZabNode) => void) => ({
  actions: [action(send), restartTimer("retryInterval")],
});

const detach = action((node) => node.assign(UNATTACHED));
const replyWithEpoch = action((node) =>
  node.reply({ type: "CEpoch", epoch: node.context.acceptedEpoch }),
);
const deliver = action<ReceivedMessage<"Commit" | "CommitLeader">>(follower.deliver);
const read = { guard: "read, and not behind the client", actions: action(follower.read) } as const;

const redirect = action((node, { op }: Request) =>
  node.reply({ type: "ClientReply", op, ok: false, value: null, leader: node.context.leader }),
);

const restartQuorumCheck = action((node) => {
  node.assign({ heard: [] });
  node.restartTimer("quorumTimeout");
});

export const serverNode = machine({
  id: "server",
  on: {
    NewEpoch: { guard: "newer epoch", target: ".joining", actions: action(follower.promise) },
    // A server sends NEWLEADER only after a majority promises its epoch, so each epoch has one sender.
    NewLeader: [
      { guard: "older epoch" },
      { target: ".joining", actions: action(follower.synchronize) },
    ],
    Propose: [
      { guard: "leaves a gap", target: ".joining", actions: action(follower.rejectGap) },
      { guard: "new proposal", actions: action(follower.append) },
    ],
    Commit: { guard: "current epoch", actions: deliver },
    Ping: [
      { guard: "older epoch", actions: replyWithEpoch },
      {
        guard: "misses nothing",
        target: ".following",
        actions: action(follower.answerPing),
      },
      { target: ".joining", actions: action(follower.rejoin) },
    ],
    ClientRequest: { actions: redirect },
  },
  initial: "looking",
  states: {
    looking: {
      entry: detach,
      on: {
        Nominate: [
          { guard: "stalled", actions: replyWithEpoch },
          { target: "looking", reenter: true, actions: replyWithEpoch },
        ],
      },
      after: { electionTimeout: "election" },
    },
    joining: {
      on: {
        NewEpoch: { guard: "same offer", actions: action(follower.promise) },
        CommitLeader: { guard: "current epoch", target: "following", actions: deliver },
      },
      after: { leaderTimeout: "looking" },
    },
    following: {
      on: { ClientRequest: read },
      after: { leaderTimeout: "looking" },
    },
    election: {
      entry: action(leader.nominate),
      always: { guard: "quorum", target: "discovery" },
      on: {
        CEpoch: { actions: action(leader.countEpoch) },
        Nominate: [
          { guard: "stalled, with a higher id", actions: replyWithEpoch },
          { guard: "higher id", target: "looking", actions: replyWithEpoch },
        ],
      },
      after: { retryInterval: retry(leader.nominate) },
    },
    discovery: {
      entry: action(leader.beginEpoch),
      always: { guard: "quorum", target: "synchronization" },
      on: { AckEpoch: { guard: "accepted epoch", actions: action(leader.compareHistory) } },
      after: { retryInterval: retry(leader.offerEpoch), quorumTimeout: "looking" },
    },
    synchronization: {
      entry: action(leader.beginSynchronization),
      always: { guard: "quorum is synchronized", target: "broadcast" },
      on: { AckLeader: { guard: "current epoch", actions: action(leader.countAck) } },
      after: { retryInterval: retry(leader.offerHistory), quorumTimeout: "looking" },
    },
    broadcast: {
      entry: action(leader.establish),
      always: { guard: "drill is due", target: "stopped", actions: action(leader.sendTwoAndStop) },
      on: {
        ClientRequest: [{ guard: "increment", actions: action(leader.increment) }, read],
        Ack: { guard: "current epoch", actions: action(leader.commit) },
        AckLeader: { guard: "current epoch", actions: action(leader.confirmFollower) },
        CEpoch: [
          { guard: "newer epoch", target: "looking" },
          { actions: action(leader.admitFollower) },
        ],
      },
      after: {
        pingInterval: { actions: [action(leader.ping), restartTimer("pingInterval")] },
        quorumTimeout: [{ guard: "quorum", actions: restartQuorumCheck }, { target: "looking" }],
      },
    },
    stopped: {
      on: {
        Ping: [{ guard: "newer epoch", target: "joining", actions: action(follower.rejoin) }, {}],
        NewEpoch: {},
        NewLeader: {},
        ClientRequest: {},
      },
      after: { restartDelay: "looking" },
    },
  },
});
