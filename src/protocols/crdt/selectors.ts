/** Reads replicas' state for invariants, metrics, and presets. */
import { nodeSelectors, type NodeState, type StepView } from "#sdk";
import { valuesOf, type Schema } from "./objects.ts";
import type { ReplicaConfig, ReplicaContext, ReplicaDisk } from "./state.ts";

/** The kind of a replica's node. */
export const REPLICA = "replica";

const replicas = nodeSelectors<ReplicaContext, Partial<ReplicaDisk>>(REPLICA);
export const { all: replicasOf, contextOrDisk } = replicas;

export function schemaOf(node: NodeState): Schema {
  return (node.spec.config as ReplicaConfig).schema;
}

/** Returns the value of each object at a replica, even while it's down. */
export function valuesHeld(node: NodeState): Readonly<Record<string, string>> {
  return valuesOf(schemaOf(node), contextOrDisk(node).payloads ?? {});
}

/** Returns the replica whose state this step changed, or null. */
export function changedReplica(step: StepView): NodeState | null {
  const [now, then] = [replicas.getContext(step.node), replicas.contextBefore(step)];
  return now !== null && (now.seen !== then?.seen || now.payloads !== then.payloads)
    ? step.node
    : null;
}

/** Returns the objects that the replica had before this step. */
export const payloadsBefore = (step: StepView) => replicas.contextBefore(step)?.payloads ?? {};
