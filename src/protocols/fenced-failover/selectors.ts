/** Reads the state of the servers and the disk from the world, for invariants, metrics, and presets. */
import { nodeSelectors, type NodeId, type World } from "#sdk";
import type { DiskContext } from "./disk.ts";
import type { Blocks, Epoch } from "./messages.ts";
import type { ServerContext } from "./state.ts";

export const SERVER = "server";
export const DISK = "disk";

/** Returns a running server's context, or null for any other node. */
export const serverIn = nodeSelectors<ServerContext>(SERVER).getContext;

/** Returns the disk's blocks, even while it's down. */
export function blocksOf(world: World): Blocks {
  return (nodeSelectors(DISK).one(world).disk as Partial<DiskContext>).blocks ?? [];
}

/** A server that's acting as the primary, and its epoch. */
export interface ActingPrimary {
  readonly id: NodeId;
  readonly epoch: Epoch;
}

export function actingPrimaries(world: World): readonly ActingPrimary[] {
  return world.nodes
    .flatMap((node) => {
      const server = serverIn(node);
      return server && node.stateName.startsWith("primary")
        ? [{ id: server.id, epoch: server.epoch }]
        : [];
    })
    .toSorted((a, b) => b.epoch - a.epoch);
}
