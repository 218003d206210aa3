/** Servers and their disk as an onlooker sees them: for what is checked and measured, and for set-ups that begin at a present state. */
import { nodeSelectors, type NodeId, type World } from "#sdk";
import type { DiskContext } from "./disk.ts";
import type { Blocks, Epoch } from "./messages.ts";
import type { ServerContext } from "./state.ts";

export const SERVER = "server";
export const DISK = "disk";

/** A running server's state; null for others and while it is down. */
export const serverIn = nodeSelectors<ServerContext>(SERVER).getContext;

/** What the disk holds, also while it is down. */
export function blocksOf(world: World): Blocks {
  return (nodeSelectors(DISK).one(world).disk as Partial<DiskContext>).blocks ?? [];
}

/** A node that believes to be primary, with the epoch of each; the newest first. */
export interface Believer {
  readonly id: NodeId;
  readonly epoch: Epoch;
}

export function believers(world: World): readonly Believer[] {
  return world.nodes
    .flatMap((node) => {
      const server = serverIn(node);
      return server && node.stateName.startsWith("primary")
        ? [{ id: server.id, epoch: server.epoch }]
        : [];
    })
    .toSorted((a, b) => b.epoch - a.epoch);
}
