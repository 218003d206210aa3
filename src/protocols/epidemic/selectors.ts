/** Reads a member's state for invariants, metrics, and presets. */
import type { NodeState, Snapshot, World } from "#sdk";
import type { News } from "./messages.ts";
import type { EpidemicConfig, EpidemicContext, EpidemicDisk } from "./state.ts";

/** Returns the update in a node's memory, or null if it has none or is down. */
export function newsOf(state: unknown): News | null {
  return (state as Snapshot<EpidemicContext> | undefined)?.context.news ?? null;
}

/** Returns whether a node is spreading its update. */
export function isInfective(state: unknown): boolean {
  return (state as Snapshot | undefined)?.value === "infective";
}

/** Returns the update on a node's disk, or null. */
export function newsOnDisk({ disk }: NodeState): News | null {
  return (disk as EpidemicDisk).news ?? null;
}

/** Returns the configuration that all members share. */
export function configIn({ nodes }: World): EpidemicConfig {
  return nodes[0]!.spec.config as EpidemicConfig;
}
