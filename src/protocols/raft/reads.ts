/**
 * Reads that do not go through the log (Ongaro 2014, §6.4). ReadIndex: the leader remembers its commit index, asks a
 * majority whether it still leads, and answers from its state. Lease: it has been told so lately that nobody else can have
 * been elected meanwhile, if clocks are as good as promised. A follower that answers by itself may be behind.
 */
import {
  jointCommitted,
  ruleOn,
  type Micros,
  type NodeId,
  type Received,
  type Settings,
  type StepInput,
} from "#sdk";
import type { ClientReply, ClientRequest, ProgressReply } from "./messages.ts";
import { ownTermCommitted } from "./replication.ts";
import {
  numbersRounds,
  readsOf,
  type Patch,
  type PendingRead,
  type RaftContext,
  type ServedRead,
} from "./state.ts";

/** More rounds than these are not remembered; who has no majority for so long has no lease. */
const ROUNDS = 32;

/**
 * New settings count from now on. What followers answered before reads were served by lease was no promise, so a lease
 * begins with the next round.
 */
export function learnSettings(
  context: RaftContext,
  { settings: { parameters, rules } }: { readonly settings: Settings },
): Patch {
  const asBefore = readsOf({ parameters }) === readsOf(context);
  return asBefore ? { parameters, rules } : { parameters, rules, rounds: [], confirmed: null };
}

/** A new round of heartbeats begins. */
export function beginRound(context: RaftContext, { monotonic: began }: StepInput) {
  const round = context.round + 1;
  return { round, rounds: [...context.rounds, { round, began }].slice(-ROUNDS) };
}

/** A read waits for a round that begins now. */
export function queueRead(context: RaftContext, request: Received<ClientRequest>): Patch {
  const { from: client, op, operation } = request;
  const began = beginRound(context, request);
  const readIndex = ownTermCommitted(context) ? context.commitIndex : null;
  const read = { client, op, key: operation.key ?? "", readIndex, round: began.round };
  const next = { ...context, ...began, reads: [...context.reads, read] };
  return { ...began, ...confirmRounds(next) };
}

/** A leader takes note of an answer of its own term: that it came, how far the follower is, what is confirmed by it. */
export function receiveProgress(
  context: RaftContext,
  reply: Received<ProgressReply>,
  progress: Patch = {},
): Patch {
  const heard = context.heard.includes(reply.from) ? context.heard : [...context.heard, reply.from];
  if (reply.round === undefined && context.reads.length === 0)
    return { heard, served: [], ...progress };
  return { heard, ...progress, ...confirmRound({ ...context, ...progress }, reply) };
}

/** A follower has answered a round of heartbeats; what a majority has answered is confirmed. */
function confirmRound(context: RaftContext, { from, round }: Received<ProgressReply>): Patch {
  if (round === undefined || round <= (context.answeredRound[from] ?? 0))
    return context.reads.length === 0 ? NOTHING_SERVED : confirmRounds(context);
  const answeredRound = { ...context.answeredRound, [from]: round };
  return { answeredRound, ...confirmRounds({ ...context, answeredRound }) };
}

const NOTHING_SERVED: Patch = { served: [] };

/** Sets free the reads whose round has been answered by a majority, once the leader knows what is committed. */
function confirmRounds(context: RaftContext): Patch {
  const round = jointCommitted(context.members.configuration, (server) =>
    server === context.id ? context.round : (context.answeredRound[server] ?? 0),
  );
  const began = context.rounds.findLast((entry) => entry.round <= round);
  const rounds = began ? context.rounds.filter((entry) => entry.round > round) : context.rounds;
  const confirmed = began ? began.began : context.confirmed;
  const known = ownTermCommitted(context);
  const served: ServedRead[] = [];
  const reads: PendingRead[] = [];
  for (const read of context.reads) {
    const readIndex = read.readIndex ?? (known ? context.commitIndex : null);
    const free = readIndex !== null && read.round <= round && context.lastApplied >= readIndex;
    const { client, op, key } = read;
    if (free) served.push({ client, op, value: context.machine.store[key] ?? null, readIndex });
    else reads.push(readIndex === read.readIndex ? read : { ...read, readIndex });
  }
  return { rounds, confirmed, reads, served };
}

/** How long a lease lasts, in the leader's local µs (§6.4.1). With `lease-bounds-drift` off clocks are taken to be true. */
export function leaseLength(context: RaftContext): Micros {
  const { electionLow, driftBound = 1 } = context.config;
  return ruleOn(context, "lease-bounds-drift") ? Math.floor(electionLow / driftBound) : electionLow;
}

/** When the leader's lease ends, by its own clock; null when it has none. */
export function leaseEnd(context: RaftContext): Micros | null {
  if (readsOf(context) !== "lease" || context.confirmed === null) return null;
  return context.confirmed + leaseLength(context);
}

/** Whether the leader may answer a read at once. */
export function leaseHolds(context: RaftContext, now: Micros): boolean {
  const end = leaseEnd(context);
  return end !== null && now < end && ownTermCommitted(context);
}

/** With `read-index` off a leader asks nobody, as if it could not have been deposed unawares. */
export function trustsItself(context: RaftContext): boolean {
  return numbersRounds(context) && !ruleOn(context, "read-index");
}

/** A read answered from this server's own state, whatever that is worth. */
export function localAnswer(
  { machine, leader }: RaftContext,
  { op, operation }: ClientRequest,
): ClientReply {
  const value = machine.store[operation.key ?? ""] ?? null;
  return { type: "ClientReply", op, ok: true, value, leader };
}

/** Answers to the reads that the last change has set free. */
export function repliesForReads(after: RaftContext): { to: NodeId; message: ClientReply }[] {
  return after.served.map(({ client, op, value }) => ({
    to: client,
    message: { type: "ClientReply", op, ok: true, value, leader: after.id },
  }));
}
