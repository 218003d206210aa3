/** Merges other replicas' versions into a replica's own, and detects concurrent writes. */
import {
  siblings,
  type Merge,
  type Siblings,
  type Tag,
  type Version,
  type VersionVector,
} from "#sdk";
import type { Replicate, Sync } from "./messages.ts";
import type { ReplicaContext, Change, Request } from "./state.ts";

/** Another replica's versions of one key. */
type RemoteVersions = Pick<Replicate, "key" | "versions">;
/** Another replica's whole store. */
type RemoteStore = Pick<Sync, "copies">;

/**
 * Returns the merge function. CP mode always keeps the highest tag, and the other modes follow the `conflicts`
 * setting.
 */
export function mergeOf(context: ReplicaContext): Merge {
  return context.mode !== "CP" && context.conflicts === "keep-both"
    ? siblings.keepBoth
    : siblings.lastWriteWins;
}

export function copyOf(context: ReplicaContext, key: string): Siblings {
  return context.copies[key] ?? [];
}

/**
 * Returns whether a write keeps the versions that its client hasn't read. In CA mode it never does, because the
 * primary orders all writes.
 */
function keepsSiblings({ mode, conflicts }: ReplicaContext): boolean {
  return mode === "AP" && conflicts === "keep-both";
}

/** Returns a key's versions after a client's write to the local copy. */
export function written(context: ReplicaContext, request: Request): Siblings {
  const own = copyOf(context, request.key);
  const tag = nextTag(context, [own], request.context);
  return keepsSiblings(context)
    ? siblings.write(own, request.value, tag, request.context)
    : siblings.overwrite(own, request.value, tag);
}

/** Returns the local versions that a write doesn't replace, because its client hasn't read them. */
export function unreadBy(context: ReplicaContext, { key, context: read }: Request): Siblings {
  return keepsSiblings(context)
    ? copyOf(context, key).filter((version) => !siblings.hasSeen(read, version))
    : [];
}

/** Merges in another replica's versions of one key. */
export function take(context: ReplicaContext, { key, versions }: RemoteVersions): Change {
  const own = copyOf(context, key);
  const merged = mergeOf(context)(own, versions);
  return merged === own ? {} : { copies: { ...context.copies, [key]: merged } };
}

/** Merges in all of another replica's data. */
export function takeAll(context: ReplicaContext, { copies }: RemoteStore): Change {
  let next = context;
  for (const [key, versions] of Object.entries(copies))
    next = { ...next, ...take(next, { key, versions }) };
  return next === context ? {} : { copies: next.copies };
}

/** The result of merging concurrent writes: the values that were kept, and those that were lost. */
export interface Conflict {
  readonly key: string;
  readonly kept: readonly unknown[];
  readonly lost: readonly unknown[];
  /** Whether this replica coordinated a lost write or, if none was lost, a kept one. */
  readonly own: boolean;
}

/**
 * Returns the new conflict between the local versions and those that arrived, or null if one side has seen all of the
 * other's. CP mode has no conflicts, because it compares only tags.
 */
export function conflictBetween(
  context: ReplicaContext,
  { key, versions }: RemoteVersions,
): Conflict | null {
  if (context.mode === "CP") return null;
  const own = copyOf(context, key);
  const theirs = unseen(versions, own);
  const ours = unseen(own, versions);
  if (theirs.length === 0 || ours.length === 0) return null;
  const merged = mergeOf(context)(own, versions);
  const lost = [...ours, ...theirs].filter((version) => !has(merged, version));
  return {
    key,
    kept: merged.map((version) => version.value),
    lost: lost.map((version) => version.value),
    own: (lost.length > 0 ? lost : merged).some((version) => version.tag.by === context.id),
  };
}

/** Returns the conflicts between this replica's data and another's. */
export function conflictsBetween(context: ReplicaContext, { copies }: RemoteStore): Conflict[] {
  return Object.entries(copies).flatMap(
    ([key, versions]) => conflictBetween(context, { key, versions }) ?? [],
  );
}

function has(versions: Siblings, version: Version): boolean {
  return versions.some((held) => siblings.compareTags(held.tag, version.tag) === 0);
}

/** Returns the versions that the writers of `others` hadn't seen. */
function unseen(versions: Siblings, others: Siblings): Siblings {
  const seen = siblings.causalContext(others);
  return versions.filter((version) => !siblings.hasSeen(seen, version));
}

/** Returns an unused tag that is higher than those in `seen` and those that the client has read. */
export function nextTag(
  context: ReplicaContext,
  seen: readonly Siblings[],
  read: VersionVector,
): Tag {
  const highest = Math.max(
    context.issued,
    ...seen.map(siblings.highestCounter),
    ...Object.values(read),
  );
  return { counter: highest + 1, by: context.id };
}
