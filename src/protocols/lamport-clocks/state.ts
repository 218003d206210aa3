/** A process's state, and the pure functions that update it. */
import type { Boot, Micros, NodeId, Received, Settings, StepInput } from "#sdk";
import { atLeast, compare } from "./clock.ts";
import type { Multicast, ProcessMessage, Update } from "./messages.ts";

/** A process's parameters. Times are local µs. */
export interface ProcessConfig {
  /** The range of the pause between automatic updates, for each value of the workload parameter. */
  readonly pauses: Readonly<Record<string, readonly [low: Micros, high: Micros]>>;
  /** How long an update may be outstanding before it is sent again. */
  readonly resend: Micros;
}

/** An update that hasn't been applied, or hasn't been acknowledged by everyone. */
export interface Pending extends Update {
  /** When the update arrived or was last resent, on the monotonic clock. */
  readonly at: Micros;
}

/** The state that survives a crash. */
export interface ProcessDisk {
  /** The logical clock. */
  readonly clock: number;
  /** The updates that haven't been applied yet, in the total order. */
  readonly queue: readonly Pending[];
  /** This process's updates that some peer hasn't acknowledged, oldest first. */
  readonly outbox: readonly Pending[];
  /** The latest timestamp from each peer that has no earlier update still in flight. */
  readonly heard: Readonly<Record<NodeId, number>>;
  /** How many updates have arrived from each process, without gaps. */
  readonly got: Readonly<Record<NodeId, number>>;
  /** How many of this process's updates each peer has. */
  readonly confirmed: Readonly<Record<NodeId, number>>;
  /** How many updates have been applied, and the last few of them. */
  readonly applied: number;
  readonly log: readonly Update[];
}

export interface ProcessContext extends ProcessDisk, Settings {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly config: ProcessConfig;
}

/** The fields that a step changes. */
type Change = Partial<ProcessContext>;

/** When this rule is off, a receiver ignores the message's timestamp. */
export const MERGE_ON_RECEIVE = "merge-on-receive";
/** When this rule is off, an update is applied as soon as it's first in the queue. */
export const WAIT_FOR_ALL = "wait-for-all";
/** When this rule is off, the clock restarts from 0 after a crash. */
export const DURABLE_CLOCK = "durable-clock";

/** The receiver of an event that sends nothing: `fire p nextUpdate to nobody`. */
export const NOBODY = "nobody";

/** The number of applied updates that are kept for display. */
const MAX_LOG = 10;
/** A process stops making updates while this many of its own are queued. */
const MAX_PENDING = 4;
/** The most updates that are resent to one peer at a time. */
const MAX_RESENDS = 4;

const EMPTY: ProcessDisk = {
  clock: 0,
  queue: [],
  outbox: [],
  heard: {},
  got: {},
  confirmed: {},
  applied: 0,
  log: [],
};

/** Returns a new process's context. After a restart, the values on disk replace these. */
export function initialContext({ id, peers, settings, config }: Boot): ProcessContext {
  return { ...EMPTY, ...settings, id, peers, config: config as ProcessConfig };
}

// ── Making updates ────────────────────────────────────────────────────────────────────────────────────────────

/** Returns whether the process can make another update. */
export function hasRoom({ queue, id }: ProcessContext): boolean {
  return queue.filter(({ origin }) => origin === id).length < MAX_PENDING;
}

/** Queues a new update, timestamped with the current clock. `at` is the monotonic time in µs. */
export function addOwnUpdate(
  { id, clock, queue, outbox, got }: ProcessContext,
  at: Micros,
): Change {
  const number = (got[id] ?? 0) + 1;
  const update: Pending = { ts: clock, origin: id, number, at };
  return {
    queue: insert(queue, update),
    outbox: [...outbox, update],
    got: { ...got, [id]: number },
  };
}

function insert(queue: readonly Pending[], update: Pending): readonly Pending[] {
  return [...queue, update].toSorted(compare);
}

// ── Receiving ─────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns whether an update is the next one from its origin, a duplicate, or ahead of a missing one. */
export function deliveryStatus({ got }: ProcessContext, { origin, number }: Update) {
  const known = got[origin] ?? 0;
  return number <= known ? "copy" : number === known + 1 ? "next" : "early";
}

/** Queues a message's update if it's new, and records the sender's timestamp and the updates that it has. */
export function receive(context: ProcessContext, message: Received<ProcessMessage>): Change {
  const { from } = message;
  const { id, peers } = context;
  let { queue, got, heard } = context;
  const { update } = message;
  if (message.type === "Multicast" && deliveryStatus(context, update) === "next") {
    got = { ...got, [update.origin]: update.number };
    queue = insert(queue, { ...update, at: message.monotonic });
  }
  // The timestamp counts only if none of the sender's earlier updates is still in flight.
  if ((got[from] ?? 0) >= (message.got[from] ?? 0)) heard = atLeast(heard, from, message.clock);
  const confirmed = atLeast(context.confirmed, from, message.got[id] ?? 0);
  const all = Math.min(...peers.map((peer) => confirmed[peer] ?? 0));
  const outbox = context.outbox.filter(({ number }) => number > all);
  return { queue, got, heard, confirmed, outbox };
}

// ── Applying ──────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns whether a peer has sent something later than the update, so that nothing earlier can follow. */
function heardLater({ heard }: ProcessContext, peer: NodeId, update: Update): boolean {
  return peer === update.origin || compare({ ts: heard[peer] ?? 0, origin: peer }, update) > 0;
}

/** Returns the peers that the first queued update is waiting for. */
export function waitsFor(context: ProcessContext): readonly NodeId[] {
  const first = context.queue[0];
  if (!first) return [];
  return context.peers.filter((peer) => !heardLater(context, peer, first));
}

/** Returns whether the first queued update can be applied. */
export function canApplyFirst(context: ProcessContext): boolean {
  if (context.queue.length === 0) return false;
  return context.rules[WAIT_FOR_ALL] === false || waitsFor(context).length === 0;
}

/** Applies the first update in the queue. */
export function apply({ queue, applied, log }: ProcessContext): Change {
  const [first, ...rest] = queue as [Pending, ...Pending[]];
  const { ts, origin, number } = first;
  return {
    queue: rest,
    applied: applied + 1,
    log: [...log, { ts, origin, number }].slice(-MAX_LOG),
  };
}

// ── Resending ─────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns whether any update is still waiting to be applied or acknowledged. */
export function isOutstanding({ queue, outbox }: ProcessContext): boolean {
  return queue.length > 0 || outbox.length > 0;
}

/**
 * Returns what to resend to each peer: this process's updates that the peer lacks, or else the first queued update
 * if it's waiting for that peer.
 */
export function overdue(
  context: ProcessContext,
  { monotonic: now }: StepInput,
): readonly { readonly to: NodeId; readonly update: Pending }[] {
  const { peers, outbox, queue, confirmed, config } = context;
  const old = ({ at }: Pending): boolean => now - at >= config.resend;
  const first = queue[0];
  return peers.flatMap((to) => {
    const lacks = outbox
      .filter((update) => update.number > (confirmed[to] ?? 0) && old(update))
      .slice(0, MAX_RESENDS);
    if (lacks.length > 0) return lacks.map((update) => ({ to, update }));
    return first && old(first) && !heardLater(context, to, first) ? [{ to, update: first }] : [];
  });
}

/** Records when the overdue updates were resent. */
export function afterResend(context: ProcessContext, timer: StepInput): Change {
  const gone = overdue(context, timer);
  const touched = (pending: Pending): Pending =>
    gone.some(({ update }) => isSame(update, pending))
      ? { ...pending, at: timer.monotonic }
      : pending;
  return {
    queue: context.queue.map(touched),
    outbox: context.outbox.map(touched),
  };
}

function isSame(a: Update, b: Update): boolean {
  return a.origin === b.origin && a.number === b.number;
}

/** Returns the message that carries an update, stamped with the current clock. */
export function multicastOf(
  { got, clock }: ProcessContext,
  { ts, origin, number }: Update,
): Multicast {
  return { type: "Multicast", clock, update: { ts, origin, number }, got };
}
