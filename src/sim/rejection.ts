import type { NodeId } from "./behavior.ts";
import type { Intervention, MessageId } from "./intervention.ts";
import { claimOf } from "./byzantine.ts";
import type { Scenario } from "./scenario.ts";
import { applySetting } from "./settings.ts";
import { formatDuration } from "./time.ts";
import type { NodeState, World } from "./world.ts";

/**
 * Returns a sentence that explains why the intervention would have no effect right now, or null if it would have one.
 */
export function rejectionReason(
  world: World,
  what: Intervention,
  scenario: Pick<Scenario, "validateSettings">,
): string | null {
  switch (what.type) {
    case "crash":
      return world.node(what.node).status === "crashed" ? `${what.node} is already crashed` : null;
    case "restart":
      return world.node(what.node).status === "crashed"
        ? null
        : `${what.node} is running; crash it before you restart it`;
    case "pause":
      return pauseRejection(what.node, world.node(what.node).status);
    case "resume":
      return world.node(what.node).status === "paused" ? null : `${what.node} is not paused`;
    case "fire": {
      const node = world.node(what.node);
      if (node.status === "crashed") return `${what.node} is crashed, so its timers can’t fire`;
      if (node.status === "paused") return `${what.node} is paused, so its timers can’t fire`;
      if (node.timers.some((timer) => what.timer === null || timer.label === what.timer))
        return null;
      return what.timer === null
        ? `${what.node} has no running timers`
        : `${what.node} has no running “${what.timer}” timer`;
    }
    case "set":
    case "rule":
      return scenario.validateSettings?.(applySetting(world.settings, what)) ?? null;
    case "client":
      return clientRejection(what.client, world.node(what.client).status);
    case "traitor":
      return byzantineRejection(world, what.node, what.as);
    case "lie":
      return claimOf(world.node(what.node).lies, what.to, what.topic) === what.claim
        ? `${what.node} is already telling ${what.to} that`
        : null;
    case "drop":
    case "duplicate":
    case "move":
    case "delay":
    case "deliver":
      return messageRejection(world, what.message, what.type);
    default:
      return null;
  }
}

type Status = NodeState["status"];

function pauseRejection(node: NodeId, status: Status): string | null {
  if (status === "up") return null;
  return status === "crashed"
    ? `${node} is crashed; only a running node can be paused`
    : `${node} is paused; only a running node can be paused`;
}

function clientRejection(client: NodeId, status: Status): string | null {
  if (status === "up") return null;
  return status === "crashed"
    ? `${client} is crashed and can’t send requests`
    : `${client} is paused and can’t send requests`;
}

function byzantineRejection(world: World, node: NodeId, as: string | null): string | null {
  if (world.node(node).traitor !== as) return null;
  return as === null ? `${node} is honest` : `${node} is already Byzantine`;
}

function messageRejection(world: World, message: MessageId, type: string): string | null {
  const packet = world.packets.get(message);
  if (!packet) return `m${message} is not in flight at ${formatDuration(world.time)}`;
  const receiver = world.nodes[packet.to]!.spec.id;
  if (packet.waits === "node")
    return `m${message} has arrived and is waiting for ${receiver} to resume`;
  if (packet.waits === "turn")
    return `m${message} has arrived and is waiting for its turn at ${receiver}, which is slow`;
  if (packet.waits === "retransmission" && type !== "duplicate")
    return `m${message} is waiting at its sender until a retransmission gets through`;
  if (type === "deliver" && world.network.link(packet.from, packet.to)?.cut)
    return `m${message} can’t be delivered because its link is cut`;
  return null;
}
