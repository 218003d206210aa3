/**
 * Raft (Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014; section numbers below are the
 * extended version's; "Ongaro 2014" is the dissertation).
 *
 * Servers agree on a log by first agreeing on a leader. Time is cut into terms; in each a server votes once, so that
 * no two candidates can both gather a majority. A leader keeps its term by heartbeats; a follower that hears none for
 * a randomised time stands for election in the next. What the leader appends it replicates, and what a majority holds is
 * committed, if it is of the leader's own term; committed entries are applied to a state machine and in time replaced by
 * a snapshot of it.
 *
 * This variant adds PreVote (Ongaro 2014 §9.6: a server asks whether it would be elected before it disturbs anybody with a
 * new term), CheckQuorum (§6.2: a leader that hears no majority for an election timeout steps down), an empty entry at
 * the beginning of a term (§8), client sessions (§6.3), reads by ReadIndex and lease (§6.4), and changes of members one
 * server at a time or by joint consensus (§4), new servers catching up first. A snapshot travels in one piece. Sessions
 * never expire: the clients are known.
 *
 * What costs time is heartbeats: at the follower one internal transition that restarts the election timer without
 * re-entering the state, at the leader none at all when the answer says nothing new.
 */
import { describeOperation, isJoint, type Configuration, type Received } from "#sdk";
import {
  acknowledged,
  advance,
  answerAtOnce,
  answerClients,
  answerLocally,
  answerReads,
  ends,
  enterTerm,
  follow,
  grantVote,
  logGranted,
  logLeader,
  logReadConfirmed,
  logSnapshotTaken,
  logStepDown,
  persistAll,
  persistLog,
  persistVote,
  refuseEntries,
  refuseSnapshot,
  refuseVote,
  replicate,
  replyEntries,
  replySnapshot,
  sendToAll,
  stepDown,
  takeOverSnapshot,
} from "./actions.ts";
import * as elections from "./elections.ts";
import * as membership from "./membership.ts";
import type { AppendEntriesReply, ClientRequest, PreVote, RequestVote } from "./messages.ts";
import { beginRound, leaseEnd, learnSettings, queueRead, receiveProgress } from "./reads.ts";
import * as replication from "./replication.ts";
import { builder } from "./setup.ts";
import { decidedBefore } from "./state-machine.ts";
import { numbersRounds, startState, type RaftContext } from "./state.ts";

type Request = Received<ClientRequest>;
type Reply = Received<AppendEntriesReply>;

const { broadcast, assign, log, reply, restart, sendEach } = builder;

const restartElectionTimer = restart("electionTimeout");

const requestVote = (server: RaftContext): RequestVote => ({
  type: "RequestVote",
  term: server.currentTerm,
  ...elections.logEnd(server),
});

/** Says whether it would vote in the term that is asked about. A refusal tells its own term. */
const answerPreVote = (voteGranted: boolean) =>
  reply(({ currentTerm }, { term, poll }: PreVote) => ({
    type: "PreVoteReply",
    term: voteGranted ? term : currentTerm,
    voteGranted,
    poll,
  }));

const refusedByNewerTerm = {
  guard: "refused by newer term",
  target: "#raft.follower",
  actions: enterTerm,
} as const;

/** How an election stands. */
const countOf = ({ currentTerm: term, granted: votes, refused }: RaftContext) => ({
  term,
  votes,
  refused,
});
const logSplit = log("split-vote", countOf);

const forgetLeader = assign(() => ({ leader: null, lastHeard: null }));

const configurationData = (configuration: Configuration) => ({
  voters: configuration.voters,
  old: configuration.outgoing,
  joint: isJoint(configuration),
});
const logChangeCommitted = log("change-committed", ({ applied }) => {
  const last = applied.findLast(({ command }) => command.is === "configuration")?.command;
  return last?.is === "configuration" ? configurationData(last.configuration) : null;
});

/** A follower has more of the log than was known: more may be committed. */
const progressed = {
  guard: "further than known",
  actions: [
    ...advance,
    log("duplicate-recognised", ({ applied }) => {
      const again = applied.find(({ how }) => how === "duplicate")?.command;
      return again?.is === "operation" ? { client: again.client, op: again.op } : null;
    }),
    logChangeCommitted,
    logReadConfirmed,
    logSnapshotTaken,
  ],
} as const;

/** A Raft server. `config` of its node is `RaftConfig`. */
export const raftServer = builder.machine({
  id: "raft",
  context: ({ input }) => startState(input),
  initial: "follower",
  on: {
    settings: { actions: assign(learnSettings) },
    RequestVote: [
      { guard: "bound by a lease", actions: refuseVote },
      {
        guard: "grants vote in a newer term",
        target: ".follower",
        actions: [...grantVote, logGranted],
      },
      // Having voted for itself a candidate grants nobody else a vote of its own term, unless one vote is not the rule.
      { guard: "grants vote", actions: [...grantVote, logGranted] },
      {
        guard: "newer term",
        target: ".follower",
        actions: [logStepDown, ...enterTerm, ...refuseVote],
      },
      { actions: refuseVote },
    ],
    PreVote: [
      {
        guard: "grants pre-vote",
        actions: [
          answerPreVote(true),
          log("pre-vote-granted", (_, { from: candidate, term }) => ({
            candidate,
            term,
          })),
        ],
      },
      {
        actions: [
          answerPreVote(false),
          log("pre-vote-refused", (server, request) => ({
            candidate: request.from,
            term: request.term,
            reason: elections.preVoteRejection(server, request)!,
            leader: server.leader,
            ownTerm: server.currentTerm,
            votedFor: server.votedFor,
            ...ends(server, request),
          })),
        ],
      },
    ],
    RequestVoteReply: stepDown,
    PreVoteReply: refusedByNewerTerm,
    AppendEntries: [
      refuseEntries,
      { target: ".follower", actions: [logLeader, follow, persistAll, replyEntries] },
    ],
    InstallSnapshot: [
      refuseSnapshot,
      { target: ".follower", actions: [logLeader, takeOverSnapshot, ...replySnapshot] },
    ],
    AppendEntriesReply: stepDown,
    InstallSnapshotReply: stepDown,
    ClientRequest: [
      answerLocally,
      {
        actions: [
          reply(({ leader }, { op }: ClientRequest) => ({
            type: "ClientReply",
            op,
            ok: false,
            value: null,
            leader,
          })),
          log("redirected", ({ leader }, { from: client }: Request) => ({ client, leader })),
        ],
      },
    ],
  },
  states: {
    follower: {
      after: {
        electionTimeout: [
          { guard: "bound by a lease", actions: restartElectionTimer },
          // A server without a vote forgets a silent leader too, or it would redirect clients there forever.
          {
            guard: "may not stand",
            actions: [assign(() => ({ leader: null })), restartElectionTimer],
          },
          { guard: "pre-vote", target: "preCandidate" },
          { target: "candidate" },
        ],
      },
      on: {
        RequestVote: [
          { guard: "grants vote", actions: [...grantVote, restartElectionTimer, logGranted] },
          { guard: "bound by a lease", actions: refuseVote },
          { guard: "newer term", actions: [...enterTerm, ...refuseVote] },
          { actions: refuseVote },
        ],
        AppendEntries: [
          {
            guard: "mere heartbeat",
            actions: [
              assign((_, { monotonic: lastHeard }) => ({ lastHeard })),
              restartElectionTimer,
              replyEntries,
            ],
          },
          refuseEntries,
          {
            guard: "known leader",
            actions: [follow, restartElectionTimer, persistLog, replyEntries, logSnapshotTaken],
          },
          {
            actions: [
              logLeader,
              follow,
              restartElectionTimer,
              persistAll,
              replyEntries,
              logSnapshotTaken,
            ],
          },
        ],
        InstallSnapshot: [
          refuseSnapshot,
          { actions: [takeOverSnapshot, restartElectionTimer, ...replySnapshot] },
        ],
      },
    },
    preCandidate: {
      entry: [
        assign((server) => ({ poll: server.poll + 1, ...elections.beginCount(server) })),
        broadcast((server) => ({
          to: elections.electorate(server),
          message: {
            type: "PreVote",
            term: server.currentTerm + 1,
            poll: server.poll,
            ...elections.logEnd(server),
          },
        })),
        log("pre-vote-started", ({ currentTerm }) => ({ term: currentTerm + 1 })),
      ],
      always: [
        { guard: "has majority", target: "candidate" },
        { guard: "majority refused", target: "follower" },
      ],
      after: {
        electionTimeout: [
          { guard: "may not stand", target: "follower" },
          { guard: "pre-vote", target: "preCandidate", reenter: true },
          { target: "candidate" },
        ],
      },
      on: {
        RequestVote: [
          { guard: "grants vote", target: "follower", actions: [...grantVote, logGranted] },
          { guard: "bound by a lease", actions: refuseVote },
          { guard: "newer term", target: "follower", actions: [...enterTerm, ...refuseVote] },
          { actions: refuseVote },
        ],
        PreVoteReply: [
          refusedByNewerTerm,
          { guard: "answers this poll", actions: assign(elections.countVote) },
        ],
      },
    },
    candidate: {
      entry: [
        assign((server) => ({
          currentTerm: server.currentTerm + 1,
          votedFor: server.id,
          lastHeard: null,
          ...elections.beginCount(server),
        })),
        persistVote,
        broadcast((server) => ({ to: elections.electorate(server), message: requestVote(server) })),
        log("election-started", ({ currentTerm: term }) => ({ term })),
      ],
      always: [
        { guard: "has majority", target: "leader" },
        {
          guard: "majority refused",
          target: "follower",
          actions: log("election-lost", countOf),
        },
      ],
      after: {
        // §5.5: who has not answered is asked again; the vote it may have given is the same.
        retryInterval: {
          actions: [
            broadcast((server) => ({
              to: elections.unanswered(server),
              message: requestVote(server),
            })),
            restart("retryInterval"),
          ],
        },
        electionTimeout: [
          { guard: "may not stand", target: "follower" },
          { guard: "pre-vote", target: "preCandidate", actions: logSplit },
          { target: "candidate", reenter: true, actions: logSplit },
        ],
      },
      on: {
        RequestVoteReply: [
          stepDown,
          { guard: "of this term", actions: assign(elections.countVote) },
        ],
      },
    },
    leader: {
      entry: [
        log("election-won", ({ currentTerm: term, granted: votes, rules }) => ({
          term,
          votes,
          ...(rules["empty-entry"] === false && { empty: false }),
        })),
        assign((server, heard) => {
          const begun = { ...server, ...replication.startLeading(server) };
          return numbersRounds(server) ? { ...begun, ...beginRound(begun, heard) } : begun;
        }),
        ...replicate,
      ],
      exit: assign(() => ({ catchingUp: null, reads: [], rounds: [], confirmed: null })),
      always: [
        {
          guard: "caught up",
          actions: [
            assign(membership.appendChange),
            ...replicate,
            log("change-appended", ({ members }) => configurationData(members.configuration)),
            answerClients,
          ],
        },
        {
          guard: "joint configuration committed",
          actions: [
            assign(membership.appendLeaveJoint),
            ...replicate,
            log("joint-left", ({ members }) => ({ voters: members.configuration.voters })),
            answerClients,
          ],
        },
        {
          guard: "has left",
          target: "follower",
          actions: [
            sendToAll,
            log("removed-steps-down", ({ members, currentTerm: term }) => ({
              voters: members.configuration.voters,
              term,
            })),
            forgetLeader,
          ],
        },
      ],
      after: {
        heartbeatInterval: [
          {
            guard: "numbers rounds",
            actions: [assign(beginRound), sendToAll, restart("heartbeatInterval")],
          },
          { actions: [sendToAll, restart("heartbeatInterval")] },
        ],
        quorumCheck: [
          {
            guard: "lost quorum",
            target: "follower",
            actions: [
              log("lost-quorum", ({ currentTerm: term, heard }) => ({ term, heard })),
              forgetLeader,
            ],
          },
          {
            guard: "waited long enough",
            actions: [
              log("change-refused", ({ catchingUp }) => ({
                client: catchingUp!.request.client,
                reason: "catch-up-failed",
                servers: catchingUp!.servers,
              })),
              assign(membership.giveUpChange),
              ...replicate,
              answerClients,
              restart("quorumCheck"),
            ],
          },
          {
            actions: [
              assign(({ catchingUp }) => ({
                heard: [],
                catchingUp: catchingUp && { ...catchingUp, checks: catchingUp.checks + 1 },
              })),
              restart("quorumCheck"),
            ],
          },
        ],
      },
      on: {
        AppendEntries: [
          {
            guard: "newer term",
            target: "follower",
            actions: [logStepDown, follow, persistAll, replyEntries],
          },
          refuseEntries,
          // Two leaders of one term: cannot be while a vote is cast once, and shows as a violation when it is.
          {},
        ],
        InstallSnapshot: [
          {
            guard: "newer term",
            target: "follower",
            actions: [logStepDown, takeOverSnapshot, ...replySnapshot],
          },
          refuseSnapshot,
          {},
        ],
        AppendEntriesReply: [
          stepDown,
          progressed,
          {
            guard: "log differs",
            actions: [
              assign((server, message: Reply) =>
                receiveProgress(server, message, replication.stepBack(server, message)),
              ),
              reply(replication.messageAfterRejection),
              answerReads,
              log("log-repair", ({ nextIndex }, { from, index }: Reply) => ({
                follower: from,
                index,
                next: nextIndex[from]!,
              })),
              log("snapshot-sent", ({ nextIndex, log, snapshot }, { from }: Reply) =>
                snapshot && (nextIndex[from] ?? 1) <= log.baseIndex
                  ? { follower: from, index: snapshot.lastIncludedIndex }
                  : null,
              ),
              logReadConfirmed,
            ],
          },
          ...acknowledged,
        ],
        InstallSnapshotReply: [stepDown, progressed, ...acknowledged],
        ClientRequest: [
          answerLocally,
          {
            guard: "asks nobody",
            actions: [
              answerAtOnce,
              log("read-unconfirmed", (_, { from: client }: Request) => ({ client })),
            ],
          },
          {
            guard: "holds a lease",
            actions: [
              answerAtOnce,
              log("lease-read", (server, { from, monotonic }: Request) => ({
                client: from,
                left: leaseEnd(server)! - monotonic,
              })),
            ],
          },
          {
            guard: "reads by index",
            actions: [
              assign(queueRead),
              sendToAll,
              answerReads,
              log("read-queued", ({ commitIndex: index, round }, { from: client }: Request) => ({
                client,
                index,
                round,
              })),
            ],
          },
          {
            guard: "decided before",
            actions: [
              reply(({ id, machine }, { from, op }: Request) =>
                replication.replyWith(id, op, decidedBefore(machine, from, op)!),
              ),
              log("duplicate-recognised", (_, { from: client, op }: Request) => ({ client, op })),
            ],
          },
          // Nobody waits for it any more.
          { guard: "given up by its client" },
          // A copy of a request that is being decided waits for the same answer.
          { guard: "under way already" },
          {
            guard: "changes nothing",
            actions: [
              log("change-refused", (server, { from, operation }: Request) => {
                const plan = membership.plannedChange(server, operation);
                return "answer" in plan && plan.answer.refusal !== undefined
                  ? { client: from, reason: plan.answer.refusal }
                  : null;
              }),
              assign(membership.appendAnswer),
              ...replicate,
              answerClients,
              logSnapshotTaken,
            ],
          },
          {
            guard: "changes members",
            actions: [
              assign(membership.beginChange),
              log("change-requested", ({ catchingUp }, { from, operation }: Request) => ({
                client: from,
                what: describeOperation(operation),
                servers: catchingUp!.servers,
              })),
              // New servers begin to catch up.
              sendEach((server) =>
                server.catchingUp!.servers.map((to) => ({
                  to,
                  message: replication.messageFor(server, to),
                })),
              ),
            ],
          },
          {
            actions: [
              assign((server, { from: client, op, operation }: Request) =>
                replication.appendCommand(server, { is: "operation", operation, client, op }),
              ),
              ...replicate,
              answerClients,
              logSnapshotTaken,
            ],
          },
        ],
      },
    },
  },
});
