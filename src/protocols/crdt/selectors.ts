/** What onlookers (judges, meters, set-ups) may see of a replica. */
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

/** What a replica answers to a query of each object, also as judged while it is down. */
export function valuesHeld(node: NodeState): Readonly<Record<string, string>> {
  return valuesOf(schemaOf(node), contextOrDisk(node).payloads ?? {});
}

/** The replica that this step has changed what it holds of; null when none. */
export function changedReplica(step: StepView): NodeState | null {
  const [now, then] = [replicas.getContext(step.node), replicas.contextBefore(step)];
  return now !== null && (now.seen !== then?.seen || now.payloads !== then.payloads)
    ? step.node
    : null;
}
