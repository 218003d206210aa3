/** A replica’s copies: what others’ versions make of them, and which writes did not know of each other. */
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
 * How versions become one here. CP goes by tags alone: its register has one value. AP and CA after a split have what the
 * knob `conflicts` says.
 */
export function mergeOf(context: ReplicaContext): Merge {
  return context.mode !== "CP" && context.conflicts === "keep-both"
    ? siblings.keepBoth
    : siblings.lastWriteWins;
}

export function copyOf(context: ReplicaContext, key: string): Siblings {
  return context.copies[key] ?? [];
}

/** Whether a write stands beside what its client has not read. In CA the primary puts all writes in one order, and the later one replaces. */
function keepsSiblings({ mode, conflicts }: ReplicaContext): boolean {
  return mode === "AP" && conflicts === "keep-both";
}

/** A key's versions after a client's write to the own copy. */
export function written(context: ReplicaContext, request: Request): Siblings {
  const own = copyOf(context, request.key);
  const tag = nextTag(context, [own], request.context);
  return keepsSiblings(context)
    ? siblings.write(own, request.value, tag, request.context)
    : siblings.overwrite(own, request.value, tag);
}

/** The own versions that a write does not replace, since its client has not read them. */
export function unreadBy(context: ReplicaContext, { key, context: read }: Request): Siblings {
  return keepsSiblings(context)
    ? copyOf(context, key).filter((version) => !siblings.hasSeen(read, version))
    : [];
}

/** The copies after another replica's versions of one key have arrived. */
export function take(context: ReplicaContext, { key, versions }: RemoteVersions): Change {
  const own = copyOf(context, key);
  const merged = mergeOf(context)(own, versions);
  return merged === own ? {} : { copies: { ...context.copies, [key]: merged } };
}

/** The copies after another replica's whole store has arrived. */
export function takeAll(context: ReplicaContext, { copies }: RemoteStore): Change {
  let next = context;
  for (const [key, versions] of Object.entries(copies))
    next = { ...next, ...take(next, { key, versions }) };
  return next === context ? {} : { copies: next.copies };
}

/** Whether these versions would change anything here. */
export function changesLocalCopy(
  context: ReplicaContext,
  { key, versions }: RemoteVersions,
): boolean {
  const own = copyOf(context, key);
  return mergeOf(context)(own, versions) !== own;
}

/** What a merge means for those who wrote: nothing, siblings, or an acknowledged write thrown away. */
export interface Conflict {
  readonly key: string;
  readonly kept: readonly unknown[];
  readonly lost: readonly unknown[];
  /** One of the lost writes was coordinated here; where none is lost, one of those kept. */
  readonly own: boolean;
}

/**
 * The conflict that a replica's versions and those that arrive make anew; null when either side has seen what the other
 * brings. CP has none: its register goes by tags alone.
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

/** The conflicts between a replica's whole store and one that arrives. */
export function conflictsBetween(context: ReplicaContext, { copies }: RemoteStore): Conflict[] {
  return Object.entries(copies).flatMap(
    ([key, versions]) => conflictBetween(context, { key, versions }) ?? [],
  );
}

function has(versions: Siblings, version: Version): boolean {
  return versions.some((held) => siblings.compareTags(held.tag, version.tag) === 0);
}

/** Versions that the writer of the others had not seen. */
function unseen(versions: Siblings, others: Siblings): Siblings {
  const seen = siblings.causalContext(others);
  return versions.filter((version) => !siblings.hasSeen(seen, version));
}

/** A tag above all these and above what the client has read, never given before. */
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
