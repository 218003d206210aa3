/** Who may be elected, and by whom (Ongaro & Ousterhout 2014, §5.2, §5.4.1; Ongaro 2014, §4.2, §9.6). */
import {
  isUpToDate,
  isVoter,
  jointVote,
  lastIndex,
  lastTerm,
  ruleOn,
  votersOf,
  type Micros,
  type NodeId,
  type Received,
} from "#sdk";
import type { LogEnd, PreVote, PreVoteReply, RequestVote, RequestVoteReply } from "./messages.ts";
import { adoptTerm, readsOf, type Patch, type RaftContext } from "./state.ts";

/** Why a vote is refused; null when it is granted (Figure 2, RequestVote RPC, receiver 1 and 2). */
export type VoteRejection = "stale-term" | "already-voted" | "log-behind" | "leader-alive";

export function voteRejection(
  context: RaftContext,
  request: Received<RequestVote>,
): VoteRejection | null {
  if (request.term < context.currentTerm) return "stale-term";
  if (boundByLease(context, request.monotonic)) return "leader-alive";
  const voted = request.term === context.currentTerm && votedForAnother(context, request.from);
  if (voted && ruleOn(context, "one-vote-per-term")) return "already-voted";
  return upToDate(context, request) ? null : "log-behind";
}

/**
 * §9.6 of the dissertation: a pre-vote is granted by a node that would vote, and has not heard from a leader within the
 * least election timeout. A leader counts itself as heard.
 */
export function preVoteRejection(
  context: RaftContext,
  request: Received<PreVote>,
): VoteRejection | null {
  if (request.term < context.currentTerm) return "stale-term";
  if (context.leader === context.id) return "leader-alive";
  if (heardRecently(context, request.monotonic)) return "leader-alive";
  if (request.term === context.currentTerm && votedForAnother(context, request.from))
    return "already-voted";
  return upToDate(context, request) ? null : "log-behind";
}

function votedForAnother({ votedFor }: RaftContext, candidate: NodeId): boolean {
  return votedFor !== null && votedFor !== candidate;
}

function upToDate(context: RaftContext, request: LogEnd): boolean {
  return (
    !ruleOn(context, "log-up-to-date-vote") ||
    isUpToDate(request.lastLogTerm, request.lastLogIndex, context.log)
  );
}

function heardRecently(context: RaftContext, now: Micros): boolean {
  return context.lastHeard !== null && now - context.lastHeard < context.config.electionLow;
}

/**
 * Ongaro 2014 §6.4.1 with §4.2.3: where a leader may read by its lease, nobody votes within the least election timeout
 * of having heard it, not even for itself.
 */
export function boundByLease(context: RaftContext, now: Micros): boolean {
  return readsOf(context) === "lease" && heardRecently(context, now);
}

/**
 * Whether a server whose timer rings stands for election. A spare waits to be added. A server that is being removed may
 * still be needed until that is committed (Ongaro 2014, §4.2.2).
 */
export function mayStartElection(context: RaftContext, now: Micros): boolean {
  if (boundByLease(context, now)) return false;
  const { configuration, index } = context.members;
  return (
    isVoter(configuration, context.id) ||
    (configuration.voters.length > 0 && index > context.commitIndex)
  );
}

/** What goes to disk of term and vote. With `durable-vote` off the vote is forgotten at a restart. */
export function durableVote(context: RaftContext) {
  return {
    currentTerm: context.currentTerm,
    votedFor: ruleOn(context, "durable-vote") ? context.votedFor : null,
  };
}

/** A candidate knows the outcome: enough voters said yes, or too many said no (§5.2; in joint consensus in both configurations, §6). */
export function electionResult(context: RaftContext): "won" | "lost" | "pending" {
  return jointVote(context.members.configuration, (server) =>
    context.granted.includes(server) ? true : context.refused.includes(server) ? false : null,
  );
}

/** Whom a candidate asks: every other voter. */
export function electorate(context: RaftContext): NodeId[] {
  return votersOf(context.members.configuration).filter((server) => server !== context.id);
}

/** Who has neither granted nor refused in the present election. */
export function unanswered(context: RaftContext): NodeId[] {
  return electorate(context).filter(
    (peer) => !context.granted.includes(peer) && !context.refused.includes(peer),
  );
}

/** Whether a majority, the leader included where it votes, has been heard since the last quorum check (Ongaro 2014, §6.2). */
export function hearsQuorum(context: RaftContext): boolean {
  return (
    jointVote(context.members.configuration, (server) =>
      server === context.id || context.heard.includes(server) ? true : null,
    ) === "won"
  );
}

export function logEnd(context: RaftContext): LogEnd {
  return { lastLogIndex: lastIndex(context.log), lastLogTerm: lastTerm(context.log) };
}

/** A candidate, or who would be one, begins to count: its own vote first. */
export function beginCount(context: RaftContext) {
  return { granted: [context.id], refused: [], leader: null };
}

export function countVote(
  { granted, refused }: RaftContext,
  { from, voteGranted }: Received<RequestVoteReply | PreVoteReply>,
): Patch {
  if (voteGranted) return granted.includes(from) ? {} : { granted: [...granted, from] };
  return refused.includes(from) ? {} : { refused: [...refused, from] };
}

export function castVote(context: RaftContext, { term, from }: Received<RequestVote>): Patch {
  return { ...adoptTerm(context, term), votedFor: from };
}
