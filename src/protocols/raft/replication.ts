/** How the log is replicated, repaired and committed (Ongaro & Ousterhout 2014, §5.3, §5.4.2). */
import { jointCommitted, membersOf, replicatedLog, ruleOn, type NodeId, type Received } from "#sdk";
import { configurationIn } from "./configurations.ts";
import type {
  Answer,
  AppendEntries,
  AppendEntriesReply,
  ClientReply,
  Command,
  Entry,
  ProgressReply,
  Replication,
} from "./messages.ts";
import { isDue, takeSnapshot } from "./snapshots.ts";
import { applyCommand, requestOf, type Applied } from "./state-machine.ts";
import {
  adoptTerm,
  baseConfiguration,
  numbersRounds,
  type Patch,
  type RaftContext,
} from "./state.ts";

/** At most so many entries travel in one message, unless the scenario says otherwise. */
const BATCH = 16;

function batchOf(context: RaftContext): number {
  const parameter = context.parameters["batch"];
  return parameter === undefined ? (context.config.batch ?? BATCH) : Number(parameter);
}

// ── What a leader sends ───────────────────────────────────────────────────────────────────────────────────────

/** Whom a leader keeps up to date: the members of its latest configuration, and servers about to become some. */
export function followersOf(context: RaftContext): NodeId[] {
  const servers = membersOf(context.members.configuration);
  const joining = context.catchingUp?.servers ?? [];
  const all = joining.length === 0 ? servers : new Set([...servers, ...joining]);
  return [...all].filter((server) => server !== context.id);
}

/**
 * What a leader sends a follower now: the entries behind what it is believed to hold (§5.3), or the snapshot, when the log
 * no longer reaches back so far (§7).
 */
export function messageFor(context: RaftContext, follower: NodeId): Replication {
  const { log, currentTerm, snapshot } = context;
  const previous = latestPrevious(context, follower);
  const round = numbersRounds(context) ? { round: context.round } : {};
  if (previous < log.baseIndex && snapshot !== null)
    return { type: "InstallSnapshot", term: currentTerm, snapshot, ...round };
  return {
    type: "AppendEntries",
    term: currentTerm,
    prevLogIndex: previous,
    prevLogTerm: replicatedLog.termAt(log, previous) ?? 0,
    entries:
      previous < replicatedLog.lastIndex(log)
        ? replicatedLog.entriesAfter(log, previous, batchOf(context))
        : NO_ENTRIES,
    leaderCommit: context.commitIndex,
    ...round,
  };
}

const NO_ENTRIES: readonly Entry[] = [];

export function messagesForAll(context: RaftContext) {
  return followersOf(context).map((to) => ({ to, message: messageFor(context, to) }));
}

/** What a follower that has just answered needs next; null when it has everything. */
export function nextFor(context: RaftContext, follower: NodeId) {
  const behind = (context.nextIndex[follower] ?? 1) <= replicatedLog.lastIndex(context.log);
  return behind ? { to: follower, message: messageFor(context, follower) } : null;
}

// ── A follower ────────────────────────────────────────────────────────────────────────────────────────────────

/** Whether a follower's log agrees with what an AppendEntries builds on. */
export function agrees(context: RaftContext, message: AppendEntries): boolean {
  return (
    !ruleOn(context, "log-matching-check") ||
    replicatedLog.matches(context.log, message.prevLogIndex, message.prevLogTerm)
  );
}

/** A follower takes the entries and learns what is committed (Figure 2, AppendEntries RPC, receiver 3 to 5). */
function acceptEntries(context: RaftContext, message: AppendEntries): Patch {
  const log = replicatedLog.appendAfter(context.log, message.prevLogIndex, message.entries);
  const known = message.prevLogIndex + message.entries.length;
  const commitIndex = Math.max(
    context.commitIndex,
    Math.min(message.leaderCommit, known, replicatedLog.lastIndex(log)),
  );
  if (log === context.log) return commitTo(context, commitIndex);
  const members = configurationIn(log, baseConfiguration(context));
  return { log, members, ...commitTo({ ...context, log, members }, commitIndex) };
}

/** A server follows who leads this term or a newer one, and takes its entries where the logs agree. */
export function followLeader(context: RaftContext, message: Received<AppendEntries>): Patch {
  const accepted = agrees(context, message) ? acceptEntries(context, message) : NOTHING_APPLIED;
  const { term, from: leader, monotonic: lastHeard } = message;
  return Object.assign(adoptTerm(context, term), accepted, { leader, lastHeard });
}

/** The answer to an AppendEntries of the present term. */
export function appendEntriesReply(
  context: RaftContext,
  message: AppendEntries,
): AppendEntriesReply {
  const type = "AppendEntriesReply";
  const term = context.currentTerm;
  const round = message.round === undefined ? {} : { round: message.round };
  if (agrees(context, message)) {
    const index = message.prevLogIndex + message.entries.length;
    return { type, term, success: true, index, conflictTerm: 0, ...round };
  }
  const hint = replicatedLog.conflictHint(context.log, message.prevLogIndex, message.prevLogTerm);
  return {
    type,
    term,
    success: false,
    index: hint.index,
    conflictTerm: hint.term,
    ...(message.verify ? { refused: message.prevLogIndex } : {}),
    ...round,
  };
}

// ── A leader ──────────────────────────────────────────────────────────────────────────────────────────────────

/** A leader begins (§5.3, Figure 2 "volatile state on leaders") with an empty entry of its own term (§8). */
export function startLeading(context: RaftContext): Patch {
  const next = replicatedLog.lastIndex(context.log) + 1;
  const begun: Patch = {
    leader: context.id,
    nextIndex: Object.fromEntries(context.peers.map((peer) => [peer, next])),
    matchIndex: Object.fromEntries(context.peers.map((peer) => [peer, 0])),
    heard: [],
    catchingUp: null,
    answeredRound: {},
    rounds: [],
    confirmed: null,
    reads: [],
    served: [],
  };
  if (!ruleOn(context, "empty-entry")) return begun;
  return { ...begun, ...appendCommand({ ...context, ...begun }, { is: "noop" }) };
}

/** A leader takes a command into its log, and uses a configuration from that moment on (§6). */
export function appendCommand(context: RaftContext, command: Command): Patch {
  const log = replicatedLog.append(context.log, { term: context.currentTerm, command });
  const members =
    command.is === "configuration"
      ? { index: replicatedLog.lastIndex(log), configuration: command.configuration }
      : context.members;
  const next = { ...context, log, members };
  return { log, members, ...commitTo(next, committable(next)) };
}

/** A leader learns how far a follower has come, and with it what is committed (§5.3, §5.4.2). */
export function recordProgress(context: RaftContext, reply: Received<ProgressReply>): Patch {
  const matchIndex = raised(context.matchIndex, reply.from, reply.index);
  const nextIndex = raised(context.nextIndex, reply.from, reply.index + 1);
  const next = matchIndex === context.matchIndex ? context : { ...context, matchIndex };
  return Object.assign({ matchIndex, nextIndex }, commitTo(next, committable(next)));
}

/** Indices in which a follower's is at least `index`. Most replies answer a heartbeat and raise nothing: then they are the very same. */
function raised(indices: RaftContext["matchIndex"], follower: NodeId, index: number) {
  return (indices[follower] ?? -1) >= index ? indices : { ...indices, [follower]: index };
}

/** The `prevLogIndex` of what a follower was last sent. */
function latestPrevious({ nextIndex, log }: RaftContext, follower: NodeId): number {
  return (nextIndex[follower] ?? replicatedLog.lastIndex(log) + 1) - 1;
}

/** Whether a follower denies what it has acknowledged. */
function contradictsMatchIndex(
  { matchIndex }: RaftContext,
  { from, index }: Received<AppendEntriesReply>,
): boolean {
  return index < (matchIndex[from] ?? 0);
}

/** Whether a refusal asks for another message. A late or doubled one of a `verify` does not: the next has been sent. */
export function needsRetry(
  context: RaftContext,
  { from, refused }: Received<AppendEntriesReply>,
): boolean {
  return refused === undefined || refused === latestPrevious(context, from);
}

/**
 * A follower's log differs: the leader looks further back, no further than what is known to agree. A follower that refuses
 * even that, when asked to verify it, has lost its log: nothing is known of it any more. To forget what it held is safe, for
 * it only delays commits.
 */
export function stepBack(context: RaftContext, reply: Received<AppendEntriesReply>): Patch {
  const { from, index, conflictTerm: term, refused } = reply;
  const latest = latestPrevious(context, from);
  const known = context.matchIndex[from] ?? 0;
  const isLost = refused !== undefined && refused <= known;
  const probe = replicatedLog.probeAfterHint(context.log, { index, term }, latest);
  const next = Math.max(probe.index, isLost ? 0 : known) + 1;
  return {
    nextIndex: { ...context.nextIndex, [from]: next },
    ...(isLost ? { matchIndex: { ...context.matchIndex, [from]: 0 } } : {}),
  };
}

/** What a follower gets that has refused the last message. */
export function messageAfterRejection(
  context: RaftContext,
  reply: Received<AppendEntriesReply>,
): Replication {
  const message = messageFor(context, reply.from);
  return message.type === "AppendEntries" && contradictsMatchIndex(context, reply)
    ? { ...message, verify: true }
    : message;
}

/**
 * The highest index stored by a majority (in joint consensus by both majorities, §6), if its entry is of this term
 * (§5.4.2); else the present commit index.
 */
export function committable(context: RaftContext): number {
  const index = jointCommitted(context.members.configuration, (server) =>
    server === context.id
      ? replicatedLog.lastIndex(context.log)
      : (context.matchIndex[server] ?? 0),
  );
  if (index <= context.commitIndex) return context.commitIndex;
  const own = replicatedLog.termAt(context.log, index) === context.currentTerm;
  return own || !ruleOn(context, "commit-own-term-only") ? index : context.commitIndex;
}

/** Whether the leader has committed an entry of its own term, and so knows all that is committed (§8). */
export function ownTermCommitted(context: RaftContext): boolean {
  return replicatedLog.termAt(context.log, context.commitIndex) === context.currentTerm;
}

// ── Committing ────────────────────────────────────────────────────────────────────────────────────────────────

const NOTHING_APPLIED: Patch = { applied: [], snapshotMoved: false };

/** Commits up to an index, applies in order, and takes a snapshot when it is time (§7). */
function commitTo(context: RaftContext, commitIndex: number): Patch {
  if (commitIndex === context.commitIndex) return NOTHING_APPLIED;
  const sessions = ruleOn(context, "client-sessions");
  let { machine } = context;
  const applied: Applied[] = [];
  for (let index = context.lastApplied + 1; index <= commitIndex; index++) {
    const entry = replicatedLog.entryAt(context.log, index);
    // Only where a rule is off can a committed entry have gone.
    if (entry === undefined) continue;
    const one = applyCommand(machine, index, entry.term, entry.command, sessions);
    machine = one.machine;
    applied.push(one.applied);
  }
  const committed = {
    commitIndex,
    lastApplied: commitIndex,
    machine,
    applied,
    snapshotMoved: false,
  };
  const next = { ...context, ...committed };
  return isDue(next) ? { ...committed, ...takeSnapshot(next) } : committed;
}

/** Answers for the requests of this leader's own term that the last change has applied. */
export function repliesForApplied(after: RaftContext): { to: NodeId; message: ClientReply }[] {
  const replies: { to: NodeId; message: ClientReply }[] = [];
  for (const applied of after.applied) {
    const request = requestOf(applied.command);
    if (request === null || applied.term !== after.currentTerm || applied.how === "late") continue;
    replies.push({ to: request.client, message: replyWith(after.id, request.op, applied) });
  }
  return replies;
}

/** A committed answer as its client gets it. */
export function replyWith(leader: NodeId, op: number, { value, refusal }: Answer): ClientReply {
  return refusal === undefined
    ? { type: "ClientReply", op, ok: true, value, leader }
    : { type: "ClientReply", op, ok: false, value, leader, reason: refusal };
}
