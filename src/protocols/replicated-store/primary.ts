/** CA mode, in which a primary writes to every replica in its view before it responds. */
import { newest, sameVersions, type NodeId, type Received, type StepInput } from "#sdk";
import type { Forward, Sync, SyncReply } from "./messages.ts";
import type { ReplicaContext, Change } from "./state.ts";
import { takeAll, written } from "./merging.ts";
import { ticketOf } from "./register.ts";

type ClockInput = Pick<StepInput, "monotonic">;

/** Returns this replica and the given peers, sorted by ID. */
export function inOrder(context: ReplicaContext, peers: readonly NodeId[]): readonly NodeId[] {
  return [context.id, ...peers].sort();
}

/** Returns the primary, which is the replica with the lowest ID in the view. */
export function primaryOf(context: ReplicaContext): NodeId {
  return context.view[0] ?? context.id;
}

/** Starts CA mode by assuming that every replica is running. */
export function enterCA(context: ReplicaContext, { monotonic }: ClockInput): Change {
  return {
    heard: Object.fromEntries(context.peers.map((peer) => [peer, monotonic])),
    silent: [],
    view: inOrder(context, context.peers),
    synced: false,
    sync: null,
  };
}

/** Updates the list of silent replicas, and the view that follows from it. */
export function refreshView(
  context: ReplicaContext,
  { monotonic }: ClockInput,
  heard = context.heard,
): Change {
  const silent = context.peers.filter(
    (peer) => monotonic - (heard[peer] ?? monotonic) > context.times.silence,
  );
  const view =
    context.silencePolicy === "stop"
      ? inOrder(context, context.peers)
      : inOrder(
          context,
          context.peers.filter((peer) => !silent.includes(peer)),
        );
  const same = view.length === context.view.length && view.every((id, i) => id === context.view[i]);
  // A node that was silent may have missed writes, so the primary has to compare data again.
  const sameSilent =
    silent.length === context.silent.length && silent.every((id, i) => id === context.silent[i]);
  return {
    heard,
    ...(sameSilent ? {} : { silent }),
    ...(same ? {} : { view }),
    ...(same && sameSilent ? {} : { synced: false }),
  };
}

/** Records that a message arrived from a peer. */
export function markAlive(context: ReplicaContext, { from, ...input }: Received<object>): Change {
  return refreshView(context, input, { ...context.heard, [from]: input.monotonic });
}

/** Applies the current write to the primary's own copy. */
export function beginPrimaryWrite(context: ReplicaContext): Change {
  const current = context.current!;
  const versions = written(context, current.request);
  return {
    current: { ...current, versions, stored: [context.id] },
    issued: newest(versions)!.tag.counter,
    copies: { ...context.copies, [current.request.key]: versions },
  };
}

export function storedByView(context: ReplicaContext): boolean {
  return context.view.every((id) => context.current!.stored.includes(id));
}

export function forwardMessage(context: ReplicaContext): Forward {
  const current = context.current!;
  const { f, key, value, context: read } = current.request;
  return { type: "Forward", ...ticketOf(current), f, key, value, context: read };
}

export function beginSync(context: ReplicaContext, { monotonic }: ClockInput): Change {
  const round = Math.max(monotonic, (context.sync?.round ?? 0) + 1);
  return { sync: { round, sent: context.copies, answered: [] } };
}

export function syncMessage(context: ReplicaContext): Sync {
  return { type: "Sync", round: context.sync!.round, copies: context.sync!.sent };
}

export function recordSync(context: ReplicaContext, reply: Received<SyncReply>): Change {
  const sync = context.sync!;
  return {
    ...takeAll(context, reply),
    sync: { ...sync, answered: [...new Set([...sync.answered, reply.from])] },
  };
}

export function viewAnsweredSync(context: ReplicaContext): boolean {
  const answered = context.sync?.answered ?? [];
  return context.view.every((id) => id === context.id || answered.includes(id));
}

/** Returns whether the other replicas were already sent everything that this round found. */
export function syncSettled(context: ReplicaContext): boolean {
  const sent = context.sync?.sent ?? {};
  return Object.entries(context.copies).every(
    ([key, versions]) => versions === sent[key] || sameVersions(versions, sent[key] ?? []),
  );
}
