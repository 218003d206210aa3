/**
 * The causal store's state and pure functions. Each write carries a version vector of its dependencies and is applied
 * only after them (Ahamad et al. 1995, figure 3). The delivery rule is from Birman, Schiper, and Stephenson (1991).
 */
import {
  advance,
  covers,
  join,
  ruleOn,
  type Boot,
  type ClientRequest,
  type NodeId,
  type Received,
  type VersionVector,
} from "#sdk";
import type { Acknowledge, CausalUpdate, Copies } from "./messages.ts";
import {
  recordReply,
  CAUSAL_DELIVERY,
  initialStoreContext,
  type StoreContext,
  type StoreDisk,
} from "./state.ts";

/** A buffered update whose dependencies are missing. */
interface Waiting {
  readonly update: CausalUpdate;
  /** Whether it was applied anyway, because causal delivery is off. */
  readonly applied: boolean;
}

export interface CausalDisk extends StoreDisk {
  /** How many of each replica's writes have been applied here, with no gaps. It includes this replica's own. */
  readonly seen: VersionVector;
  /** This replica's writes that some peer hasn't acknowledged, oldest first. */
  readonly outbox: readonly CausalUpdate[];
}

export interface CausalContext extends CausalDisk, StoreContext {
  /** The latest known version vector of each peer. It's rebuilt from acknowledgments after a crash. */
  readonly known: Readonly<Record<NodeId, VersionVector>>;
  /** The buffered updates. A crash loses them, and their origins resend them. */
  readonly waiting: readonly Waiting[];
  /** The last write that existed at the previous resend. Later writes may still be in flight. */
  readonly resendUpTo: number;
  /** The updates that the last step applied. */
  readonly latest: readonly CausalUpdate[];
}

type Change = Partial<CausalContext>;

/** The maximum number of updates to resend to one peer at a time. */
const BURST = 24;

export function initialCausalContext(boot: Boot): CausalContext {
  const empty = { seen: {}, outbox: [], known: {}, waiting: [], resendUpTo: 0, latest: [] };
  return { ...initialStoreContext(boot), ...empty };
}

/** Applies a client's write locally, records the reply, and queues the write for the peers. */
export function writeCausally(context: CausalContext, request: Received<ClientRequest>): Change {
  const { id, seen, copies, outbox } = context;
  const { key = "", value = null } = request.operation;
  const number = (seen[id] ?? 0) + 1;
  const update: CausalUpdate = { type: "CausalUpdate", origin: id, number, saw: seen, key, value };
  return {
    ...recordReply(context, request),
    copies: written(copies, update),
    seen: advance(seen, id, number),
    outbox: [...outbox, update],
  };
}

function written(copies: Copies, { key, value, origin, number }: CausalUpdate): Copies {
  return { ...copies, [key]: { value, stamp: { counter: number, by: origin } } };
}

/** Classifies an update as already applied, ready to apply, or missing dependencies. */
export function readiness(seen: VersionVector, { origin, number, saw }: CausalUpdate) {
  const has = seen[origin] ?? 0;
  if (number <= has) return "duplicate";
  return number === has + 1 && covers(seen, saw) ? "ready" : "early";
}

/**
 * Buffers an update and applies every buffered update that is ready. With causal delivery off, it's applied regardless.
 */
export function receiveCausal(context: CausalContext, update: CausalUpdate): Change {
  let { copies, seen, waiting } = context;
  const latest: CausalUpdate[] = [];
  const apply = (ready: CausalUpdate) => {
    copies = written(copies, ready);
    latest.push(ready);
  };
  const applyEarly = !ruleOn(context, CAUSAL_DELIVERY) && readiness(seen, update) === "early";
  const isHere = waiting.some(
    ({ update: { origin, number } }) => origin === update.origin && number === update.number,
  );
  if (!isHere) {
    if (applyEarly) apply(update);
    waiting = [...waiting, { update, applied: applyEarly }];
  }
  for (;;) {
    const next = waiting.find((entry) => readiness(seen, entry.update) === "ready");
    if (!next) break;
    seen = advance(seen, next.update.origin, next.update.number);
    waiting = waiting.filter((entry) => entry !== next);
    if (!next.applied) apply(next.update);
  }
  // The update also shows that its origin has applied all of its dependencies.
  const has = advance(update.saw, update.origin, update.number);
  return { copies, seen, waiting, latest, ...learn(context, { from: update.origin, seen: has }) };
}

/** Returns the latest missing dependency from each replica, such as `n1:3` for the third write at n1. */
export function missingCauses(
  seen: VersionVector,
  { origin, number, saw }: CausalUpdate,
): string[] {
  return Object.entries({ ...saw, [origin]: number - 1 })
    .filter(([source, count]) => (seen[source] ?? 0) < count)
    .map(([source, count]) => `${source}:${count}`);
}

/** Records a peer's version vector and drops the writes that every peer has acknowledged. */
export function learn(
  { known, outbox, peers, id }: CausalContext,
  { from, seen }: Pick<Received<Acknowledge>, "from" | "seen">,
): Pick<CausalContext, "known" | "outbox"> {
  const updated = { ...known, [from]: join(known[from] ?? {}, seen) };
  const acknowledged = Math.min(...peers.map((peer) => updated[peer]?.[id] ?? 0));
  return { known: updated, outbox: outbox.filter(({ number }) => number > acknowledged) };
}

/** Returns the writes to resend, each addressed to a peer that hasn't acknowledged it. */
export function unacknowledged({ id, peers, outbox, known, resendUpTo }: CausalContext) {
  return peers.flatMap((to) =>
    outbox
      .filter(({ number }) => number <= resendUpTo && number > (known[to]?.[id] ?? 0))
      .slice(0, BURST)
      .map((update) => ({ to, message: update })),
  );
}
