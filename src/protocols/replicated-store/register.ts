/** CP mode: the register of Attiya, Bar-Noy, and Dolev, which queries a majority and then stores at a majority. */
import {
  lastWriteWins,
  majority,
  overwrite,
  sameVersions,
  type NodeId,
  type Received,
  type Siblings,
} from "#sdk";
import type { Query, QueryReply, Store, StoreReply, Ticket } from "./messages.ts";
import type { Coordination, ReplicaContext, Change } from "./state.ts";
import { mergeOf, copyOf, nextTag } from "./merging.ts";

function clusterSize(context: ReplicaContext): number {
  return context.peers.length + 1;
}

export function ticketOf({ request }: Coordination): Ticket {
  return { client: request.client, op: request.op };
}

/** Returns whether a reply belongs to the current operation. */
export function isForCurrentRequest({ current }: ReplicaContext, { client, op }: Ticket): boolean {
  return current?.request.client === client && current.request.op === op;
}

export function queryAnswered(context: ReplicaContext): boolean {
  return Object.keys(context.current!.copies).length >= majority(clusterSize(context));
}

export function storedByMajority(context: ReplicaContext): boolean {
  return context.current!.stored.length >= majority(clusterSize(context));
}

export function recordCopy(
  { current }: ReplicaContext,
  { from, versions }: Received<QueryReply>,
): Change {
  return { current: { ...current!, copies: { ...current!.copies, [from]: versions } } };
}

export function recordStored(context: ReplicaContext, { from }: Received<StoreReply>): Change {
  const current = context.current!;
  if (current.stored.includes(from)) return {};
  return { current: { ...current, stored: [...current.stored, from] } };
}

/** Returns the version with the highest tag that the query found. */
export function newestFound(context: ReplicaContext): Siblings {
  return Object.values(context.current!.copies).reduce((a, b) => lastWriteWins(a, b), []);
}

/** Returns the replicas that answered the query with an older version. */
export function behind(context: ReplicaContext): NodeId[] {
  const found = newestFound(context);
  return Object.entries(context.current!.copies)
    .filter(([, versions]) => !sameVersions(lastWriteWins(versions, versions), found))
    .map(([replica]) => replica);
}

/**
 * Starts the second phase by updating the coordinator's own copy. A write stores its value under a tag higher than
 * any that the query found, and a read stores the value that it's about to return.
 */
export function beginStoring(context: ReplicaContext): Change {
  const current = context.current!;
  const { key, f, value, context: read } = current.request;
  const own = copyOf(context, key);
  const found = newestFound(context);
  if (f === "read") {
    const merged = mergeOf(context)(own, found);
    return {
      current: { ...current, versions: found, stored: [context.id] },
      copies: merged === own ? context.copies : { ...context.copies, [key]: merged },
    };
  }
  const tag = nextTag(context, [...Object.values(current.copies), own], read);
  const versions = overwrite(mergeOf(context)(own, found), value, tag);
  return {
    current: { ...current, versions, stored: [context.id] },
    issued: tag.counter,
    copies: { ...context.copies, [key]: versions },
  };
}

export function queryMessage(context: ReplicaContext): Query {
  const current = context.current!;
  return { type: "Query", ...ticketOf(current), key: current.request.key };
}

export function storeMessage(context: ReplicaContext): Store {
  const current = context.current!;
  return {
    type: "Store",
    ...ticketOf(current),
    key: current.request.key,
    versions: current.versions ?? [],
  };
}
