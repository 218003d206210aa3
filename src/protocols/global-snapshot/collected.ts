/** Combines the banks' local snapshots, as an observer who can see all of them. */
import type { EventId, ObservedEvent, NodeId, World, Micros } from "#sdk";
import { CAPITAL, inChannels, type Part } from "./state.ts";

/** A snapshot that all banks have finished. */
export interface Complete {
  readonly snapshot: number;
  /** When the last bank finished its part. */
  readonly time: Micros;
  /** Balances and channels together, in coins. */
  readonly sum: number;
  /** The total that the snapshot should have. */
  readonly money: number;
  readonly nodes: readonly NodeId[];
  readonly events: readonly EventId[];
}

export interface Collecting {
  /** The finished parts of snapshots that aren't complete yet. */
  readonly parts: readonly (Part & { readonly node: NodeId; readonly event: EventId })[];
}

/** Returns a handler for the `finished` log event, which calls `done` once every bank has finished a snapshot. */
export function whenComplete<M extends Collecting, R>(
  done: (state: M, complete: Complete) => M | R,
) {
  return (
    state: M,
    part: Part,
    { node, id, time }: ObservedEvent<"log">,
    { nodes }: World,
  ): M | R => {
    const { snapshot } = part;
    const all = [...state.parts, { ...part, node, event: id }];
    const matching = all.filter((entry) => entry.snapshot === snapshot);
    if (matching.length < nodes.length) return { ...state, parts: all };
    return done(
      { ...state, parts: all.filter((entry) => entry.snapshot !== snapshot) },
      {
        snapshot,
        time,
        sum: matching.reduce((sum, entry) => sum + entry.balance + inChannels(entry), 0),
        money: CAPITAL * nodes.length,
        nodes: matching.map((entry) => entry.node),
        events: matching.map(({ event }) => event),
      },
    );
  };
}
