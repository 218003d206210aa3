/** When a client must be served. It needs the one shard that owns its key, and sometimes the directory. */
import {
  clientsServed,
  groupFault,
  nodeSelectors,
  SECOND,
  wipeFault,
  type ClientContext,
  type NodeId,
  type World,
} from "#sdk";
import { clientConfig, keys, type Cache } from "./client.ts";
import { DIRECTORY } from "./messages.ts";
import { rangeAt, slotOf } from "./ranges.ts";
import { directoryIn, LINK_LIMITS, mapIn, moveFault, shards } from "./selectors.ts";

const clients = nodeSelectors<ClientContext & Cache>("client");

/** Describes the fault that blocks a client’s latest operation. */
function blockedBy(world: World, id: NodeId): string | null {
  const { operation, cache = [] } = clients.getContext(world.node(id)) ?? {};
  const linkTo = (node: NodeId) => groupFault(world, [id, node], LINK_LIMITS);
  const { move } = directoryIn(world);
  const stuckMove = () => (move ? moveFault(world, move) : null) ?? wipeFault(world, [DIRECTORY]);
  if (operation?.f === "move") return linkTo(DIRECTORY) ?? stuckMove();

  const slot = slotOf(operation?.key ?? keys[0]!, world.settings);
  const owner = shards
    .all(world)
    .find((shard) => rangeAt(shards.contextOrDisk(shard).ranges ?? [], slot))?.spec.id;
  const listed = rangeAt(mapIn(world), slot)!.owner;
  if (owner === undefined) return stuckMove() ?? wipeFault(world, [listed]);
  if (rangeAt(cache, slot)?.owner === owner) return linkTo(owner);
  return linkTo(owner) ?? linkTo(DIRECTORY) ?? (listed === owner ? null : stuckMove());
}

export const progress = clientsServed({
  within: clientConfig.timeout + SECOND,
  blockedBy,
  // A shard’s refusal only redirects the client. The directory’s refusal of a move to an unknown shard is an answer.
  served: ({ outcome, data }) => outcome === "ok" || data?.["reason"] === "no such shard",
});
