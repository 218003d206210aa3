/** The conditions under which Paxos makes progress (Lamport 2001, §2.4). */
import {
  linkFault,
  majority,
  nodeFault,
  quorumFault,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import type { AcceptorConfig } from "./acceptor-state.ts";
import type { ProposerConfig } from "./proposer-state.ts";
import { acceptors, proposers, willPropose } from "./selectors.ts";

/**
 * Describes why a learner doesn't have to learn a value, or returns null if it does. It has to when it shares a majority
 * of acceptors with a proposer that will start a round within `limit` (simulated µs), and no proposer only disrupts.
 */
export function progressFault(world: World, learner: NodeId, limit: Micros): string | null {
  const members = acceptors.names(world);
  const { write } = acceptors.all(world)[0]!.spec.config as AcceptorConfig;
  const { phaseTimeout } = proposers.all(world)[0]!.spec.config as ProposerConfig;
  // A request, a disk write, and a response have to fit in a proposer's timeout, with 20% to spare.
  const maxDelay = Math.floor((phaseTimeout / 1.2 - write) / 2);
  if (maxDelay <= 0) return "the acceptors’ disks are too slow for the proposers’ timeout";
  const need = { members, size: majority(members.length), maxDelay };
  const lack = nodeFault(world, learner) ?? quorumFault(world, learner, need);
  if (lack !== null) return lack;

  let fault: string | null = "no proposer is going to start a round";
  for (const node of proposers.all(world)) {
    const { id } = node.spec;
    if (node.status !== "up" || !willPropose(node, limit)) continue;
    const own = nodeFault(world, id) ?? quorumFault(world, id, need);
    const isHeard = acceptors
      .all(world)
      .some(({ index }) => !world.network.link(node.index, index)!.cut);
    if (own !== null && isHeard)
      return `${id} can preempt other rounds without finishing its own, since ${own}`;
    if (fault === null) continue;
    const shared = members.filter((acceptor) => linkFault(world, id, acceptor, need) === null);
    const isShared = quorumFault(world, learner, { ...need, members: shared }) === null;
    fault = own ?? (isShared ? null : `${id} and ${learner} don’t reach the same majority`);
  }
  return fault;
}
