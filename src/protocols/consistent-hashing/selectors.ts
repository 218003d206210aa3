/** What onlookers (judges, meters, set-ups) may see of the service. */
import { nodeSelectors, type NodeId, type NodeState, type World } from "#sdk";
import { MEMBERSHIP, type MembershipContext } from "./membership.ts";
import type { Change, Stored, Transfer } from "./messages.ts";
import { NODE, type NodeConfig } from "./node-state.ts";

/** The nodes that could keep keys. */
export const nodesIn = nodeSelectors(NODE).all;

export const membershipIn = nodeSelectors(MEMBERSHIP).one;

const written = (world: World) => membershipIn(world).disk as Partial<MembershipContext>;

/** What the membership service has on disk: the newest change that there is. */
export const changeIn = (world: World): Change => written(world).change!;

/** The nodes that have not settled under the newest change. */
export const unsettledIn = (world: World): readonly NodeId[] => written(world).unsettled ?? [];

/** How many keys there are. */
export const keysIn = (world: World): number => (nodesIn(world)[0]!.spec.config as NodeConfig).keys;

/** The keys on a node's disk. */
export function storeOf({ disk }: NodeState): Readonly<Record<string, Stored>> {
  return (disk["keys"] as Readonly<Record<string, Stored>> | undefined) ?? {};
}

/** The keys that are on their way. */
export function* traveling(world: World): Generator<string> {
  for (const { message } of world.packets.values()) {
    if (message.type !== "Transfer") continue;
    for (const { key } of (message as unknown as Transfer).keys) yield key;
  }
}
