/** Read-only access to replicas for invariants, metrics, and presets. */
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

/** The node kind of a replica. */
export const REPLICA = "replica";

export const { all: replicasOf, contextOrDisk } = nodeSelectors<
  ReplicaContext,
  Partial<ReplicaDisk>
>(REPLICA);

/** Returns each replica's wall clock reading, in µs. */
export function readingsOf(world: World): readonly Micros[] {
  return replicasOf(world).map(({ clock }) => readClock(clock, world.time));
}

/** Returns the replica that a client would use next with round-robin routing. */
export function nextRoamingTarget({ spec, disk }: NodeState): NodeId {
  return roamingTarget(spec.config as ClientConfig, Number(disk["op"] ?? 0) + 1);
}
