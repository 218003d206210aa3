/** The fault model for progress that Raft, Multi-Paxos, and Zab share. */
import { linkFault, nodeFault, quorumFault, type QuorumNeed } from "../sim/active-fault.ts";
import type { NodeId } from "../sim/behavior.ts";
import type { World } from "../sim/world.ts";

/**
 * Describes why a protocol with one leader doesn't have to serve a client, or returns null if it does. The client needs
 * a quorum. These protocols also keep any leader that hears from a quorum, even one that is slow or that the client
 * can't reach. A leader that is down or cut off from its quorum is no excuse, because it has to be replaced.
 *
 * @param leader - The most recently elected leader that is running, or null if there is none.
 */
export function leaderFault(
  world: World,
  client: NodeId,
  leader: NodeId | null,
  need: QuorumNeed,
): string | null {
  const lack = quorumFault(world, client, need);
  if (lack !== null || leader === null) return lack;
  const { members, size = (members.length >> 1) + 1 } = need;
  const answering = members.filter(
    (id) =>
      id === leader ||
      (world.node(id).status === "up" && linkFault(world, leader, id, { maxLoss: 1 }) === null),
  );
  if (answering.length < size) return null;
  const unreachable = linkFault(world, client, leader, need);
  if (unreachable !== null)
    return `${client} can’t reach the leader (${unreachable}), and followers only redirect clients`;
  const faults = answering.flatMap((id) =>
    id === leader ? [] : (nodeFault(world, id) ?? linkFault(world, leader, id, need) ?? []),
  );
  const fault =
    nodeFault(world, leader) ?? (answering.length - faults.length < size ? faults[0]! : null);
  return fault === null ? null : `${leader} stays the leader even though ${fault}`;
}
