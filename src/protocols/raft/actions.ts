/** What several of a Raft server's transitions do: messages, writes to disk, notes. What one alone does stands in the chart. */
import type { Received } from "#sdk";
import { castVote, durableVote, logEnd, voteRejection } from "./elections.ts";
import type {
  ClientRequest,
  InstallSnapshot,
  LogEnd,
  ProgressReply,
  Replication,
  RequestVote,
} from "./messages.ts";
import { localAnswer, receiveProgress, repliesForReads } from "./reads.ts";
import * as replication from "./replication.ts";
import { builder } from "./setup.ts";
import { followSnapshot, installSnapshotReply } from "./snapshots.ts";
import { adoptTerm, type RaftContext, type RaftDisk } from "./state.ts";

const { assign, log, persist, reply, send, sendEach } = builder;

// ── Disk ──────────────────────────────────────────────────────────────────────────────────────────────────────

const durableLog = ({ log, snapshot, snapshotMoved }: RaftContext): Partial<RaftDisk> =>
  snapshotMoved ? { log, snapshot } : { log };

export const persistVote = persist(durableVote);
export const persistLog = persist(durableLog);
export const persistAll = persist((server) => ({ ...durableVote(server), ...durableLog(server) }));

// ── Elections ─────────────────────────────────────────────────────────────────────────────────────────────────

const vote = (voteGranted: boolean) =>
  reply(({ currentTerm: term }) => ({ type: "RequestVoteReply", term, voteGranted }));

export const grantVote = [assign(castVote), persistVote, vote(true)];
export const logGranted = log(
  "vote-granted",
  ({ currentTerm: term }, { from: candidate }: Received<RequestVote>) => ({ candidate, term }),
);

/** What a voter's refusal is told with. */
export const ends = (server: RaftContext, { lastLogIndex, lastLogTerm }: LogEnd) => ({
  ownLast: logEnd(server),
  theirLast: { lastLogIndex, lastLogTerm },
});

export const refuseVote = [
  vote(false),
  /** The reason is found again after the term was adopted: adopting changes none of the reasons that remain. */
  log("vote-refused", (server, request: Received<RequestVote>) => ({
    candidate: request.from,
    term: request.term,
    reason: voteRejection(server, request)!,
    ownTerm: server.currentTerm,
    votedFor: server.votedFor,
    leader: server.leader,
    ...ends(server, request),
  })),
];

export const enterTerm = [
  assign((server, { term }: { readonly term: number }) => adoptTerm(server, term)),
  persistVote,
];
export const logStepDown = log(
  "stepped-down",
  ({ currentTerm: ownTerm }, { term, from }: Received<ProgressReply>) => ({ term, ownTerm, from }),
);
/** §5.1: who hears of a newer term follows. */
export const stepDown = {
  guard: "newer term",
  target: "#raft.follower",
  actions: [logStepDown, ...enterTerm],
} as const;

// ── Replication and snapshots ─────────────────────────────────────────────────────────────────────────────────

export const sendToAll = sendEach(replication.messagesForAll);

/** Told before the new leader is taken over, when it can still be seen that it is new. */
export const logLeader = log(
  "leader-recognised",
  (_, { from: leader, term }: Received<Replication>) => ({ leader, term }),
);
export const follow = assign(replication.followLeader);
export const replyEntries = reply(replication.appendEntriesReply);
export const takeOverSnapshot = assign(followSnapshot);
export const replySnapshot = [
  persistAll,
  reply(installSnapshotReply),
  log(
    "snapshot-installed",
    ({ snapshotMoved }, { from: leader, snapshot }: Received<InstallSnapshot>) =>
      snapshotMoved ? { leader, index: snapshot.lastIncludedIndex } : null,
  ),
];

const logStale = log(
  "stale-leader",
  ({ currentTerm: ownTerm }, { from: leader, term }: Received<Replication>) => ({
    leader,
    term,
    ownTerm,
  }),
);
export const refuseEntries = {
  guard: "older term",
  actions: [
    reply(({ currentTerm: term }) => ({
      type: "AppendEntriesReply",
      term,
      success: false,
      index: 0,
      conflictTerm: 0,
    })),
    logStale,
  ],
} as const;
export const refuseSnapshot = {
  guard: "older term",
  actions: [
    reply(({ currentTerm: term }) => ({
      type: "InstallSnapshotReply",
      term,
      index: 0,
    })),
    logStale,
  ],
} as const;

export const logSnapshotTaken = log("snapshot-taken", ({ snapshotMoved, snapshot }) =>
  snapshotMoved && snapshot
    ? { index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm }
    : null,
);

// ── A leader ──────────────────────────────────────────────────────────────────────────────────────────────────

export const answerClients = sendEach(replication.repliesForApplied);
export const answerReads = sendEach(repliesForReads);
/** What a leader does with what it has just appended. */
export const replicate = [persistLog, sendToAll];

export const logReadConfirmed = log("read-confirmed", ({ served }) =>
  served.length === 0
    ? null
    : { clients: served.map(({ client }) => client), index: served[0]!.readIndex },
);

export const advance = [
  assign((server, message: Received<ProgressReply>) =>
    receiveProgress(server, message, replication.recordProgress(server, message)),
  ),
  // What a leader commits changes nothing on its disk, but for a snapshot.
  persist((server) => (server.snapshotMoved ? durableLog(server) : null)),
  answerClients,
  answerReads,
  send((server, { from }: Received<ProgressReply>) => replication.nextFor(server, from)),
  log("entry-committed", ({ applied, currentTerm: term }) =>
    applied.length === 0 ? null : { from: applied[0]!.index, index: applied.at(-1)!.index, term },
  ),
];

const receive = assign((server, message: Received<ProgressReply>) =>
  receiveProgress(server, message),
);
/** An answer that says nothing new of the follower's log. */
export const acknowledged = [
  { guard: "confirms a round", actions: [receive, answerReads, logReadConfirmed] },
  { guard: "first since check", actions: receive },
] as const;

export const answerAtOnce = reply(localAnswer);
/** Where any server answers reads. */
export const answerLocally = {
  guard: "any server answers",
  actions: [
    answerAtOnce,
    log("follower-read", ({ commitIndex: index }, { from: client }: Received<ClientRequest>) => ({
      client,
      index,
    })),
  ],
} as const;
