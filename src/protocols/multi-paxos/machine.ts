/**
 * Multi-Paxos (Lamport 2001, §3) runs one instance of Paxos for each slot of a log. Every server is an acceptor and a
 * learner. A server that stops hearing from a leader runs phase 1 once for all open slots. After that, each command
 * needs only phase 2, and many slots can be in flight at the same time.
 */
import { between, isCrashExperimentOn, MILLISECOND, protocol, RESTART_DELAY, SECOND } from "#sdk";
import type { logEvents } from "./text.ts";
import { lastSlot } from "./log.ts";
import type { ReceivedMessage, MultiPaxosMessage } from "./messages.ts";
import {
  ELECTION_HIGH,
  ELECTION_LOW,
  EMPTY,
  FOLLOWING,
  jobRate,
  leaderKnownTo,
  phase1Quorum,
  phase2Quorum,
  QUORUM_CHECK,
  RESEND,
  type Server,
} from "./state.ts";
import * as steps from "./steps.ts";

/** How many slots the leader can propose beyond the last applied one. Lamport calls this α. */
const WINDOW = 1_000;

type OfBallot = Pick<ReceivedMessage<"Refused">, "ballot" | "from">;

const { machine, action, restartTimer } = protocol<MultiPaxosMessage, typeof logEvents, Server>()({
  initialContext: ({ id, peers, members, settings }) => ({
    ...EMPTY,
    ...settings,
    ...FOLLOWING,
    id,
    peers,
    all: members["server"]!,
  }),
  durable: ["promised", "log"],
  guards: {
    "lower ballot": ({ promised }, { ballot }: OfBallot) => ballot < promised,
    "higher ballot": ({ promised }, { ballot }: OfBallot) => ballot > promised,
    "its ballot": ({ promised }, { ballot }: OfBallot) => ballot === promised,
    "new promise": ({ promised, heard }, { ballot, from }: OfBallot) =>
      ballot === promised && !heard.includes(from),
    "phase 1 quorum": (server) => server.heard.length + 1 >= phase1Quorum(server),
    "lost quorum": (server) => server.answered.length + 1 < phase2Quorum(server),
    "window has room": ({ log }) => lastSlot(log) - log.machine.applied < WINDOW,
    "has load": (server) => jobRate(server) > 0,
    "has no load": (server) => jobRate(server) === 0,
    "drill is due": (server) =>
      isCrashExperimentOn(server) &&
      server.proposals.length === 0 &&
      server.heard.length === server.peers.length,
  },
  delays: {
    electionTimeout: (_, random) => between(random, ELECTION_LOW, ELECTION_HIGH),
    quorumCheck: () => QUORUM_CHECK,
    heartbeatInterval: () => 600 * MILLISECOND,
    // One timer serves all slots, because a slot that is proposed later is never due before it fires.
    resendTimeout: ({ proposals }, _, { monotonic }) =>
      Math.max(1, Math.min(RESEND, ...proposals.map(({ due }) => due - monotonic))),
    nextJob: (server) => Math.round(SECOND / Math.max(1, jobRate(server))),
    restartDelay: () => RESTART_DELAY,
  },
});

const refuse = {
  guard: "lower ballot",
  actions: action((node, { ballot }: OfBallot) => {
    const { promised } = node.context;
    node.log("refused", { ballot, promised });
    node.reply({ type: "Refused", ballot: promised });
  }),
} as const;

const redirect = action((node, { op }: ReceivedMessage<"ClientRequest">) => {
  const leader = leaderKnownTo(node.context);
  const other = leader === node.context.id ? null : leader;
  node.reply({ type: "ClientReply", op, ok: false, value: null, leader: other });
});

const heartbeat = action((node) => {
  const { peers, promised, log } = node.context;
  node.send(peers, { type: "Heartbeat", ballot: promised, applied: log.machine.applied });
});

const answerHeartbeat = action(steps.answerHeartbeat);

export const serverNode = machine({
  id: "server",
  on: {
    Prepare: [refuse, { target: ".follower", actions: action(steps.promise) }],
    Accept: [refuse, { target: ".follower", actions: action(steps.accept) }],
    Heartbeat: [refuse, { target: ".follower", actions: answerHeartbeat }],
    Refused: { guard: "higher ballot", target: ".follower", actions: action(steps.follow) },
    ClientRequest: { actions: redirect },
  },
  initial: "follower",
  states: {
    follower: {
      on: {
        Chosen: { actions: action<ReceivedMessage<"Chosen">>(steps.learn) },
        // A repeated prepare doesn't restart the election timer, because its sender may never win.
        Prepare: { guard: "its ballot", actions: action(steps.promise) },
      },
      after: { electionTimeout: "candidate" },
    },
    candidate: {
      entry: action(steps.prepare),
      always: { guard: "phase 1 quorum", target: "leader" },
      on: { Promise: { guard: "new promise", actions: action(steps.collect) } },
      after: {
        electionTimeout: {
          actions: [action(steps.requestPromises), restartTimer("electionTimeout")],
        },
      },
    },
    leader: {
      entry: action(steps.takeOver),
      always: {
        guard: "drill is due",
        target: "stopped",
        actions: action(steps.sendTwoAndStop),
      },
      on: {
        ClientRequest: { guard: "window has room", actions: action(steps.serve) },
        Accepted: { guard: "its ballot", actions: action(steps.count) },
        Progress: { guard: "its ballot", actions: action(steps.helpCatchUp) },
      },
      after: {
        heartbeatInterval: { actions: [heartbeat, restartTimer("heartbeatInterval")] },
        quorumCheck: [
          { guard: "lost quorum", target: "follower", actions: action(steps.stepDown) },
          {
            actions: [action((node) => node.assign({ answered: [] })), restartTimer("quorumCheck")],
          },
        ],
        resendTimeout: { actions: [action(steps.resend), restartTimer("resendTimeout")] },
      },
      initial: "serving",
      states: {
        serving: { always: { guard: "has load", target: "loaded" } },
        loaded: {
          always: { guard: "has no load", target: "serving" },
          after: {
            nextJob: [
              {
                guard: "window has room",
                actions: [action(steps.submitJob), restartTimer("nextJob")],
              },
              { actions: restartTimer("nextJob") },
            ],
          },
        },
      },
    },
    stopped: {
      on: {
        Heartbeat: [{ guard: "higher ballot", target: "follower", actions: answerHeartbeat }, {}],
        Prepare: {},
        Accept: {},
        Refused: {},
        ClientRequest: {},
      },
      after: { restartDelay: "follower" },
    },
  },
});
