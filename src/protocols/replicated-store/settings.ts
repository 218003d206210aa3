/** Applies new settings to a replica. */
import { lastWriteWins, type NodeId, type Settings } from "#sdk";
import { type ReplicaContext, type Change, settingsOf } from "./state.ts";
import type { Mode } from "./messages.ts";
import { inOrder } from "./primary.ts";

export interface Changed {
  readonly settings: Settings;
}

/** Returns whether the new settings switch the store to `mode` from another mode. */
export function switchesTo(context: ReplicaContext, { settings }: Changed, mode: Mode): boolean {
  return mode !== context.mode && settingsOf(settings).mode === mode;
}

/** Applies new settings. A new mode drops pending requests, and a new conflict policy applies to existing data. */
export function learnSettings(context: ReplicaContext, { settings }: Changed): Change {
  const next = settingsOf(settings);
  const switched = next.mode !== context.mode;
  const collapses = next.conflicts === "last-write-wins" && context.conflicts === "keep-both";
  const copies = collapses
    ? Object.fromEntries(
        Object.entries(context.copies).map(([key, versions]) => [
          key,
          lastWriteWins(versions, versions),
        ]),
      )
    : context.copies;
  // Replicas may have resolved a conflict under different policies, so they must exchange every key again.
  const resends = next.mode === "AP" && !switched && next.conflicts !== context.conflicts;
  const fullView = next.silencePolicy === "stop" ? { view: inOrder(context, context.peers) } : {};
  return {
    ...next,
    ...fullView,
    copies,
    ...(switched ? { current: null, queue: [], refusal: null } : {}),
    ...(resends ? { hints: owedBy(context.peers, Object.keys(copies).sort()) } : {}),
    ...(next.rules["hinted-handoff"] === false ? { hints: {} } : {}),
  };
}

/** Returns hints for all of these keys and peers. */
function owedBy(peers: readonly NodeId[], keys: readonly string[]): ReplicaContext["hints"] {
  return Object.fromEntries(peers.map((peer) => [peer, keys]));
}
