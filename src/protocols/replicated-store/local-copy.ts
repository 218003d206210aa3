/** **AP**: the own copy first; the others hear of it afterwards, from hints on disk until they have acknowledged it. */
import { compareTags, newest, ruleOn, type NodeId, type Received } from "#sdk";
import type { Ack, Replicate } from "./messages.ts";
import type { Change, ReplicaContext } from "./state.ts";
import { copyOf, written } from "./merging.ts";

/** Writes to the own copy; everybody else is owed it until they acknowledge. */
export function writeLocally(context: ReplicaContext): Change {
  const { request } = context.current!;
  const versions = written(context, request);
  return {
    issued: newest(versions)!.tag.counter,
    copies: { ...context.copies, [request.key]: versions },
    ...(ruleOn(context, "hinted-handoff")
      ? {
          hints: Object.fromEntries(
            context.peers.map((peer) => [
              peer,
              [...new Set([...(context.hints[peer] ?? []), request.key])].sort(),
            ]),
          ),
        }
      : {}),
  };
}

export function replicateMessage(context: ReplicaContext, key: string): Replicate {
  return { type: "Replicate", key, versions: copyOf(context, key) };
}

/** Every hint, again. */
export function handOff(context: ReplicaContext) {
  return Object.entries(context.hints).flatMap(([to, keys]) =>
    keys.map((key) => ({ to, message: replicateMessage(context, key) })),
  );
}

/** Peers with a hint. */
export function owed(context: Pick<ReplicaContext, "hints">): NodeId[] {
  return Object.entries(context.hints)
    .filter(([, keys]) => keys.length > 0)
    .map(([peer]) => peer);
}

/** Whether a peer now has everything that is here of a key, and a hint for it can go. */
export function settlesHint(context: ReplicaContext, ack: Received<Ack>): boolean {
  return (
    (context.hints[ack.from] ?? []).includes(ack.key) &&
    copyOf(context, ack.key).every((version) =>
      ack.tags.some((tag) => compareTags(tag, version.tag) === 0),
    )
  );
}

export function dropHint(context: ReplicaContext, { from, key }: Received<Ack>): Change {
  return {
    hints: {
      ...context.hints,
      [from]: (context.hints[from] ?? []).filter((hinted) => hinted !== key),
    },
  };
}
