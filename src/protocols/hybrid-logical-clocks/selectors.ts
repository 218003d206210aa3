/** What onlookers (judges, meters, set-ups) may see of replicas. */
import {
  nodeSelectors,
  readClock,
  type Micros,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { roamingTarget, type ClientConfig } from "./client.ts";
import type { ReplicaContext, ReplicaDisk } from "./state.ts";

/** The kind of a replica’s node. */
export const REPLICA = "replica";

export const { all: replicasOf, contextOrDisk } = nodeSelectors<
  ReplicaContext,
  Partial<ReplicaDisk>
>(REPLICA);

/** What each replica’s own clock shows now, in µs. */
export function readingsOf(world: World): readonly Micros[] {
  return replicasOf(world).map(({ clock }) => readClock(clock, world.time));
}

/** Whom a client would ask next if it roamed. */
export function nextRoamingTarget({ spec, disk }: NodeState): NodeId {
  return roamingTarget(spec.config as ClientConfig, Number(disk["op"] ?? 0) + 1);
}
