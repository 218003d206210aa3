/** Servers and their operator as an onlooker sees them: for what is checked and measured, and for set-ups that begin at a present state. */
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

/** A running server's state; null for others and while it is down. */
export const serverIn = servers.getContext;

/** A server's log, also while it is down. */
export function logOf(node: NodeState): readonly Entry[] {
  return servers.contextOrDisk(node).log ?? [];
}

/** The primary of the highest epoch that any server has had one in, up or down. */
export interface Present {
  readonly id: NodeId;
  readonly epoch: Epoch;
}

/** A step's server, if it has become a primary by it, or has started as one. */
export function newPrimary(step: StepView): Present | null {
  const server = serverIn(step.node);
  if (!server || !isPrimary(server)) return null;
  const was = servers.contextBefore(step);
  return was && isPrimary(was) && was.epoch === server.epoch
    ? null
    : { id: server.id, epoch: server.epoch };
}

/** Who is primary of the newest epoch, as far as servers that are up know of themselves; null when nobody is. */
export function presentPrimary(world: World): Present | null {
  return world.nodes.reduce<Present | null>((best, node) => {
    const server = serverIn(node);
    return server && isPrimary(server) && server.epoch > (best?.epoch ?? 0)
      ? { id: server.id, epoch: server.epoch }
      : best;
  }, null);
}

/** Whether a write that is acknowledged under such settings is meant to survive the loss of its primary. */
export function isKept({ parameters }: Settings): boolean {
  return backupsRequested(parameters, 2) > 0 && parameters["silence"] !== "carry-on";
}
