/** AP mode, in which a replica writes locally and keeps a hint on disk until each peer acknowledges the write. */
import { compareTags, newest, ruleOn, type NodeId, type Received } from "#sdk";
import type { Ack, Replicate } from "./messages.ts";
import type { Change, ReplicaContext } from "./state.ts";
import { copyOf, written } from "./merging.ts";

/** Writes to the local copy and adds a hint for every peer. */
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

/** Returns one message for each hint. */
export function handOff(context: ReplicaContext) {
  return Object.entries(context.hints).flatMap(([to, keys]) =>
    keys.map((key) => ({ to, message: replicateMessage(context, key) })),
  );
}

/** Returns the peers that have a hint waiting. */
export function owed(context: Pick<ReplicaContext, "hints">): NodeId[] {
  return Object.entries(context.hints)
    .filter(([, keys]) => keys.length > 0)
    .map(([peer]) => peer);
}

/** Returns whether an acknowledgment covers all local versions of a key that has a hint. */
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
