/** What checks and metrics read from the directory and the shards. */
import { groupFault, MILLISECOND, nodeSelectors, wipeFault, type World } from "#sdk";
import type { Directory } from "./directory.ts";
import { DIRECTORY, SHARD, type Move } from "./messages.ts";
import { evenMap } from "./ranges.ts";
import type { Shard, Stored } from "./shard.ts";

export const shards = nodeSelectors<Shard, Partial<Stored>>(SHARD);
const directories = nodeSelectors<Directory>("directory");

export const directoryIn = (world: World) => directories.contextOrDisk(directories.one(world));
export const mapIn = (world: World) => directoryIn(world).map ?? evenMap(shards.names(world));

/** With these delays, a lookup and a request fit into a client’s timeout, and a move fits between two of its orders. */
export const LINK_LIMITS = { maxDelay: 400 * MILLISECOND };

/** Describes the fault that keeps a move from finishing, or returns null. */
export function moveFault(world: World, { source, range }: Move): string | null {
  const nodes = [DIRECTORY, source, range.owner];
  return groupFault(world, nodes, LINK_LIMITS) ?? wipeFault(world, nodes);
}
