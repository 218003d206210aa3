/** Reads the cluster's state for invariants, metrics, and presets. */
import { nodeSelectors, type NodeId, type NodeState, type World } from "#sdk";
import { MEMBERSHIP, type MembershipContext } from "./membership.ts";
import type { Change, Stored, Transfer } from "./messages.ts";
import { NODE, type NodeConfig } from "./state.ts";

/** Returns all storage nodes, including the spares. */
export const nodesIn = nodeSelectors(NODE).all;

export const membershipIn = nodeSelectors(MEMBERSHIP).one;

const written = (world: World) => membershipIn(world).disk as Partial<MembershipContext>;

/** Returns the newest change, from the membership service's disk. */
export const changeIn = (world: World): Change => written(world).change!;

/** Returns the nodes that are still moving keys for the newest change. */
export const unsettledIn = (world: World): readonly NodeId[] => written(world).unsettled ?? [];

/** Returns the number of keys. */
export const keysIn = (world: World): number => (nodesIn(world)[0]!.spec.config as NodeConfig).keys;

/** Returns the keys on a node's disk. */
export function storeOf({ disk }: NodeState): Readonly<Record<string, Stored>> {
  return (disk["keys"] as Readonly<Record<string, Stored>> | undefined) ?? {};
}

/** Yields the keys that are in flight. */
export function* traveling(world: World): Generator<string> {
  for (const { message } of world.packets.values()) {
    if (message.type !== "Transfer") continue;
    for (const { key } of (message as unknown as Transfer).keys) yield key;
  }
}
