/** Views as everybody keeps them: the first one, a newer one, and who is concerned by a change. */
import type { Boot, NodeId } from "#sdk";
import type { Change } from "./messages.ts";
import { layoutIn } from "./placement.ts";

/** What everybody is told of the service at its start. */
export interface ServiceConfig {
  /** The nodes that belong at the start. */
  readonly members: readonly NodeId[];
  /** How many keys there are: `k1` to `kK`. */
  readonly keys: number;
}

/** The view that somebody starts with: what the disk holds, or else the members at the start, placed as the settings say. */
export function changeAtStart({ disk, config, settings: { parameters } }: Boot): Change {
  const { members } = config as ServiceConfig;
  const first: Change = { before: null, now: { epoch: 1, members, ...layoutIn(parameters) } };
  return (disk["change"] as Change | undefined) ?? first;
}

export function isNewer(change: Change, than: Change): boolean {
  return change.now.epoch > than.now.epoch;
}

/** The nodes that may have keys to give or to get. */
export function affectedNodes({ before, now }: Change): readonly NodeId[] {
  return [...new Set([...(before?.members ?? []), ...now.members])];
}
