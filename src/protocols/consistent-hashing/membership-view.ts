/** Helpers for membership views, shared by all three kinds of nodes. */
import type { Boot, NodeId } from "#sdk";
import type { Change } from "./messages.ts";
import { layoutIn } from "./placement.ts";

/** The configuration that every node starts with. */
export interface ServiceConfig {
  /** The initial members. */
  readonly members: readonly NodeId[];
  /** The number of keys, which are named `k1`, `k2`, and so on. */
  readonly keys: number;
}

/** Returns the view on a node's disk, or else the initial members with the placement from the settings. */
export function changeAtStart({ disk, config, settings: { parameters } }: Boot): Change {
  const { members } = config as ServiceConfig;
  const first: Change = { before: null, now: { epoch: 1, members, ...layoutIn(parameters) } };
  return (disk["change"] as Change | undefined) ?? first;
}

export function isNewer(change: Change, than: Change): boolean {
  return change.now.epoch > than.now.epoch;
}

/** Returns the nodes that may have keys to send or receive. */
export function affectedNodes({ before, now }: Change): readonly NodeId[] {
  return [...new Set([...(before?.members ?? []), ...now.members])];
}
