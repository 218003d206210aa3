/** Reads the servers' state from the world, for invariants, metrics, and presets. */
import {
  nodeSelectors,
  type NodeId,
  type NodeState,
  type Settings,
  type StepView,
  type World,
} from "#sdk";
import type { Entry, Epoch } from "./messages.ts";
import { backupsRequested, isPrimary, type ServerContext, type ServerDisk } from "./state.ts";

export const SERVER = "server";
export const OPERATOR = "operator";

const servers = nodeSelectors<ServerContext, ServerDisk>(SERVER);

/** Returns a running server's context, or null for any other node. */
export const serverIn = servers.getContext;

/** Returns a server's log, even while it's down. */
export function logOf(node: NodeState): readonly Entry[] {
  return servers.contextOrDisk(node).log ?? [];
}

/** A primary and its epoch. */
export interface Present {
  readonly id: NodeId;
  readonly epoch: Epoch;
}

/** Returns the server that became a primary, or booted as one, in this step. */
export function newPrimary(step: StepView): Present | null {
  const server = serverIn(step.node);
  if (!server || !isPrimary(server)) return null;
  const was = servers.contextBefore(step);
  return was && isPrimary(was) && was.epoch === server.epoch
    ? null
    : { id: server.id, epoch: server.epoch };
}

/** Returns the running primary with the highest epoch, or null if there is none. */
export function presentPrimary(world: World): Present | null {
  return world.nodes.reduce<Present | null>((best, node) => {
    const server = serverIn(node);
    return server && isPrimary(server) && server.epoch > (best?.epoch ?? 0)
      ? { id: server.id, epoch: server.epoch }
      : best;
  }, null);
}

/** Whether these settings guarantee that an acknowledged write survives the loss of the primary. */
export function isKept({ parameters }: Settings): boolean {
  return backupsRequested(parameters, 2) > 0 && parameters["silence"] !== "carry-on";
}
