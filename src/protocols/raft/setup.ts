/** What Raft's chart speaks of: by name, what is asked of a server, and how long it waits. */
import { between, listProtocol, ruleOn, type Received, type StepInput } from "#sdk";
import * as elections from "./elections.ts";
import * as membership from "./membership.ts";
import type {
  AppendEntries,
  AppendEntriesReply,
  ClientRequest,
  PreVote,
  PreVoteReply,
  ProgressReply,
  RequestVote,
  RequestVoteReply,
  RaftMessage,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import { leaseHolds, trustsItself } from "./reads.ts";
import { agrees, needsRetry } from "./replication.ts";
import { decidedBefore } from "./state-machine.ts";
import { numbersRounds, readsOf, type RaftContext } from "./state.ts";

interface InTerm {
  readonly term: number;
}

const isRead = ({ operation }: ClientRequest) => operation.f === "read";

/** What became of an earlier copy of this request, as far as this server has applied the log. */
const earlier = (server: RaftContext, { from, op }: Received<ClientRequest>) =>
  ruleOn(server, "client-sessions") ? decidedBefore(server.machine, from, op)?.how : undefined;

export const builder = listProtocol<RaftContext, typeof logEvents, RaftMessage>()({
  guards: {
    "newer term": (server, { term }: InTerm) => term > server.currentTerm,
    "older term": (server, { term }: InTerm) => term < server.currentTerm,
    "bound by a lease": (server, { monotonic }: StepInput) =>
      elections.boundByLease(server, monotonic),
    "may not stand": (server, { monotonic }: StepInput) =>
      !elections.mayStartElection(server, monotonic),
    "grants vote": (server, vote: Received<RequestVote>) =>
      elections.voteRejection(server, vote) === null,
    "grants vote in a newer term": (server, vote: Received<RequestVote>) =>
      vote.term > server.currentTerm && elections.voteRejection(server, vote) === null,
    "grants pre-vote": (server, vote: Received<PreVote>) =>
      elections.preVoteRejection(server, vote) === null,
    "refused by newer term": (server, { term, voteGranted }: PreVoteReply) =>
      !voteGranted && term > server.currentTerm,
    "answers this poll": (server, { poll }: PreVoteReply) => poll === server.poll,
    "of this term": (server, { term }: RequestVoteReply) => term === server.currentTerm,
    "mere heartbeat": (server, message: Received<AppendEntries>) =>
      message.entries.length === 0 &&
      message.term === server.currentTerm &&
      message.from === server.leader &&
      message.leaderCommit <= server.commitIndex &&
      agrees(server, message),
    "known leader": (server, { term, from }: Received<AppendEntries>) =>
      term === server.currentTerm && from === server.leader,
    "has majority": (server) => elections.electionResult(server) === "won",
    "majority refused": (server) => elections.electionResult(server) === "lost",
    "pre-vote": (server) => ruleOn(server, "pre-vote"),
    "lost quorum": (server) => ruleOn(server, "check-quorum") && !elections.hearsQuorum(server),
    "log differs": (server, reply: Received<AppendEntriesReply>) =>
      reply.term === server.currentTerm && !reply.success && needsRetry(server, reply),
    "further than known": (server, reply: Received<ProgressReply>) =>
      reply.term === server.currentTerm &&
      (reply.type === "InstallSnapshotReply" || reply.success) &&
      reply.index > (server.matchIndex[reply.from] ?? 0),
    "confirms a round": (server, { term, round = 0, from }: Received<ProgressReply>) =>
      term === server.currentTerm && round > (server.answeredRound[from] ?? 0),
    "first since check": (server, { term, from }: Received<ProgressReply>) =>
      term === server.currentTerm && !server.heard.includes(from),
    "numbers rounds": numbersRounds,
    "any server answers": (server, request: ClientRequest) =>
      isRead(request) && readsOf(server) === "follower",
    "asks nobody": (server, request: ClientRequest) => isRead(request) && trustsItself(server),
    "holds a lease": (server, request: Received<ClientRequest>) =>
      isRead(request) && leaseHolds(server, request.monotonic),
    "reads by index": (server, request: ClientRequest) => isRead(request) && numbersRounds(server),
    "decided before": (server, request: Received<ClientRequest>) =>
      earlier(server, request) === "duplicate",
    "given up by its client": (server, request: Received<ClientRequest>) =>
      earlier(server, request) === "late",
    "under way already": (server, { from, op }: Received<ClientRequest>) =>
      membership.isUnderWay(server, { client: from, op }),
    "changes nothing": (server, { operation }: ClientRequest) =>
      membership.isChange(operation) && "answer" in membership.plannedChange(server, operation),
    "changes members": (_, { operation }: ClientRequest) => membership.isChange(operation),
    "caught up": membership.caughtUp,
    "joint configuration committed": membership.jointCommitted,
    "has left": membership.hasLeft,
    "waited long enough": membership.waitedEnough,
  },
  delays: {
    electionTimeout: ({ config, parameters }, random) =>
      parameters["random-timeouts"] === "off"
        ? config.electionLow
        : between(random, config.electionLow, config.electionHigh),
    heartbeatInterval: ({ config }) => config.heartbeat,
    quorumCheck: ({ config }) => config.electionLow,
    retryInterval: ({ config }) => config.heartbeat,
  },
});
