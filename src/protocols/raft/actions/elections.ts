/** A server's actions as a voter and as a candidate (Ongaro & Ousterhout 2014, §5.1, §5.2; Ongaro 2014, §9.6). */
import type { NodeId, Received } from "#sdk";
import * as elections from "../elections.ts";
import type { LogEnd, PreVote, PreVoteReply, RequestVote, RequestVoteReply } from "../messages.ts";
import { action, type RaftNode } from "../setup.ts";
import { adoptTerm, type RaftContext } from "../state.ts";
import { persistVote } from "./disk.ts";

// ── Terms ─────────────────────────────────────────────────────────────────────────────────────────────────────

export const enterTerm = action((node, { term }: { readonly term: number }) => {
  node.assign(adoptTerm(node.context, term));
  persistVote(node);
});

/** This must run before the server adopts the newer term, because the event includes the old one. */
export const logStepDown = action((node, { term, from }: Received<{ readonly term: number }>) =>
  node.log("stepped-down", { term, ownTerm: node.context.currentTerm, from }),
);

export const forgetLeader = action((node) => node.assign({ leader: null }));

// ── Voter ─────────────────────────────────────────────────────────────────────────────────────────────────────

export const grantVote = action((node, { term, from: candidate }: Received<RequestVote>) => {
  node.assign({ ...adoptTerm(node.context, term), votedFor: candidate });
  persistVote(node);
  node.reply({ type: "RequestVoteReply", term, voteGranted: true });
  node.log("vote-granted", { candidate, term });
});

/** This can run after `enterTerm`, because adopting the request's term doesn't change the reason for the refusal. */
export const refuseVote = action((node, request: Received<RequestVote>) => {
  const server = node.context;
  node.reply({ type: "RequestVoteReply", term: server.currentTerm, voteGranted: false });
  node.log("vote-refused", {
    candidate: request.from,
    term: request.term,
    reason: elections.voteRejection(server, request)!,
    ownTerm: server.currentTerm,
    votedFor: server.votedFor,
    leader: server.leader,
    ...bothLogEnds(server, request),
  });
});

export const grantPreVote = action((node, { term, poll, from: candidate }: Received<PreVote>) => {
  node.reply({ type: "PreVoteReply", term, voteGranted: true, poll });
  node.log("pre-vote-granted", { candidate, term });
});

/** A refusal carries the voter's own term, so that an outdated candidate can catch up. */
export const refusePreVote = action((node, request: Received<PreVote>) => {
  const server = node.context;
  const { from: candidate, term, poll } = request;
  node.reply({ type: "PreVoteReply", term: server.currentTerm, voteGranted: false, poll });
  node.log("pre-vote-refused", {
    candidate,
    term,
    reason: elections.preVoteRejection(server, request)!,
    leader: server.leader,
    ownTerm: server.currentTerm,
    votedFor: server.votedFor,
    ...bothLogEnds(server, request),
  });
});

function bothLogEnds(voter: RaftContext, { lastLogIndex, lastLogTerm }: LogEnd) {
  return { ownLast: elections.logEnd(voter), theirLast: { lastLogIndex, lastLogTerm } };
}

// ── Candidate ─────────────────────────────────────────────────────────────────────────────────────────────────

export const startPreVote = action((node) => {
  const server = node.context;
  const term = server.currentTerm + 1;
  const poll = server.poll + 1;
  node.assign({ poll, granted: [server.id], refused: [], leader: null });
  node.send(elections.otherVoters(server), {
    type: "PreVote",
    term,
    poll,
    ...elections.logEnd(server),
  });
  node.log("pre-vote-started", { term });
});

export const startElection = action((node) => {
  const { id, currentTerm } = node.context;
  const term = currentTerm + 1;
  node.assign({ currentTerm: term, votedFor: id, leader: null, lastHeard: null });
  node.assign({ granted: [id], refused: [] });
  persistVote(node);
  requestVotes(node, elections.otherVoters(node.context));
  node.log("election-started", { term });
});

/** Asks the voters that haven't replied again (§5.5). A voter that already granted its vote gives the same answer. */
export const retryVoteRequests = action((node) => {
  requestVotes(node, elections.silentVoters(node.context));
  node.restartTimer("retryInterval");
});

function requestVotes(node: RaftNode, voters: readonly NodeId[]): void {
  const term = node.context.currentTerm;
  node.send(voters, { type: "RequestVote", term, ...elections.logEnd(node.context) });
}

export const countVote = action(
  (node, { from, voteGranted }: Received<RequestVoteReply | PreVoteReply>) => {
    const { granted, refused } = node.context;
    if (voteGranted && !granted.includes(from)) node.assign({ granted: [...granted, from] });
    if (!voteGranted && !refused.includes(from)) node.assign({ refused: [...refused, from] });
  },
);

export const logSplitVote = action((node) => node.log("split-vote", tally(node.context)));

export const logElectionLost = action((node) => node.log("election-lost", tally(node.context)));

function tally({ currentTerm: term, granted: votes, refused }: RaftContext) {
  return { term, votes, refused };
}
