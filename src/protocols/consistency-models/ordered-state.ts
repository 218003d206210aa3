/**
 * The state and pure functions for total order broadcast with a fixed sequencer. Attiya and Welch (1994) build two
 * stores on such a broadcast: ordering reads too gives linearizability, and local reads give sequential consistency.
 */
import { ruleOn, type Boot, type NodeId, type Received } from "#sdk";
import type { Copies, Delivered, Entry, Ordered, Submit } from "./messages.ts";
import {
  recordReply,
  initialStoreContext,
  TOTAL_ORDER,
  type StoreContext,
  type StoreDisk,
} from "./state.ts";

/** An entry that arrived before its turn. */
interface Early {
  readonly entry: Entry;
  /** Whether it was applied anyway, because total order is off. */
  readonly applied: boolean;
}

export interface OrderDisk extends StoreDisk {
  /** All entries up to this number have been delivered here. */
  readonly delivered: number;
  /** The last number assigned. Only the sequencer uses it. */
  readonly last: number;
  /** Each client's last operation that got a number. Only the sequencer uses it. */
  readonly ordered: Readonly<Record<NodeId, number>>;
  /** The entries that some peer hasn't acknowledged, oldest first. Only the sequencer uses it. */
  readonly log: readonly Entry[];
}

export interface OrderContext extends OrderDisk, StoreContext {
  /** The buffered entries. A crash loses them, and the sequencer resends them. */
  readonly early: readonly Early[];
  /** The last number that each peer acknowledged. Only the sequencer uses it. */
  readonly known: Readonly<Record<NodeId, number>>;
  /** The client whose operation was submitted but hasn't been delivered here, or null. */
  readonly pending: NodeId | null;
  /** The last number that existed at the sequencer's previous resend. Later entries may still be in flight. */
  readonly resendUpTo: number;
  /** The entries that the last step delivered. */
  readonly latest: readonly Entry[];
}

type Change = Partial<OrderContext>;

/** The maximum number of entries to resend to one peer at a time. */
const BATCH = 200;

export function initialOrderContext(boot: Boot): OrderContext {
  return {
    ...initialStoreContext(boot),
    ...{ delivered: 0, last: 0, ordered: {}, log: [] },
    ...{ early: [], known: {}, pending: null, resendUpTo: 0, latest: [] },
  };
}

export function isSequencer({ id, config }: OrderContext): boolean {
  return id === config.sequencer;
}

/** Assigns the next number to an operation, which the sequencer itself can deliver immediately. */
export function order(
  context: OrderContext,
  origin: NodeId,
  { client, op, operation }: Omit<Submit, "type">,
): Change {
  const entry: Entry = { index: context.last + 1, origin, client, op, operation };
  return {
    last: entry.index,
    ordered: { ...context.ordered, [client]: op },
    log: [...context.log, entry],
    delivered: entry.index,
    ...effectsOf(context, [entry]),
  };
}

/** Applies entries in order, and records a reply for each one that this replica submitted. */
function effectsOf(context: OrderContext, entries: readonly Entry[]): Change {
  let { copies, answered, pending } = context;
  for (const { index, origin, client, op, operation } of entries) {
    if (operation.f === "write") copies = written(copies, operation, index, origin);
    if (origin !== context.id) continue;
    ({ answered } = recordReply({ copies, answered }, { from: client, op, operation }));
    if (pending === client) pending = null;
  }
  return { copies, answered, pending, latest: entries };
}

function written(
  copies: Copies,
  { key = "", value = null }: Entry["operation"],
  index: number,
  origin: NodeId,
): Copies {
  return { ...copies, [key]: { value, stamp: { counter: index, by: origin } } };
}

/** Buffers entries and delivers all that follow without a gap. With total order off, it delivers every new entry. */
export function receive(context: OrderContext, { entries }: Ordered): Change {
  let { early, delivered } = context;
  const due: Entry[] = [];
  const isHere = ({ index }: Entry) =>
    index <= delivered || early.some((held) => held.entry.index === index);
  for (const entry of entries) {
    if (isHere(entry)) continue;
    const applied = !ruleOn(context, TOTAL_ORDER);
    if (applied) due.push(entry);
    early = [...early, { entry, applied }];
  }
  for (;;) {
    const next = early.find((held) => held.entry.index === delivered + 1);
    if (!next) break;
    delivered = next.entry.index;
    early = early.filter((held) => held !== next);
    if (!next.applied) due.push(next.entry);
  }
  return { early, delivered, ...effectsOf(context, due) };
}

/** Returns up to four numbers that have to arrive before entry `index` can be delivered. */
export function missingBefore({ delivered, early }: OrderContext, index: number): number[] {
  const here = new Set(early.map(({ entry }) => entry.index));
  const missing: number[] = [];
  for (let i = delivered + 1; i < index && missing.length < 4; i++)
    if (!here.has(i)) missing.push(i);
  return missing;
}

/** Records a peer's acknowledgment and drops the entries that every peer has delivered. */
export function learnDelivered(
  { known, log, peers }: OrderContext,
  { from, upTo }: Received<Delivered>,
): Change {
  const updated = { ...known, [from]: Math.max(known[from] ?? 0, upTo) };
  const acknowledged = Math.min(...peers.map((peer) => updated[peer] ?? 0));
  return { known: updated, log: log.filter(({ index }) => index > acknowledged) };
}

/** Returns the entries to resend, as one message per peer. */
export function unacknowledged({ peers, log, known, resendUpTo }: OrderContext) {
  return peers.flatMap((to) => {
    const entries = log
      .filter(({ index }) => index <= resendUpTo && index > (known[to] ?? 0))
      .slice(0, BATCH);
    const message: Ordered = { type: "Ordered", entries };
    return entries.length === 0 ? [] : [{ to, message }];
  });
}
