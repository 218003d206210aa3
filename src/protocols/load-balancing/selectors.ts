/** What onlookers (judges, meters, set-ups) may see of the balancer and its servers. */
import {
  outstandingRequests,
  nodeSelectors,
  type NodeId,
  type NodeState,
  type QueueContext,
  type World,
} from "#sdk";
import { BALANCER, SERVER, type BalancerContext } from "./state.ts";

const balancers = nodeSelectors<BalancerContext>(BALANCER);
const servers = nodeSelectors<QueueContext>(SERVER);

/** The node that balances. */
export const balancerIn = balancers.one;

/** What the balancer has in memory; null while it is down. */
export function balancerOf(world: World): BalancerContext | null {
  return balancers.getContext(balancerIn(world));
}

export const isServer = servers.is;

/** The servers, in order. */
export const serversIn = servers.all;

/** What a server has in memory; null while it is down. */
export const queueOf = servers.getContext;

/** How many requests are at a server now, waiting or in service; none while it is down. */
export function queueAt(node: NodeState): number {
  const context = queueOf(node);
  return context === null ? 0 : outstandingRequests(context);
}

/** Whether nothing of this kind is between two nodes. */
export function isOpen({ network, nodes }: World, a: NodeId, b: NodeId): boolean {
  const [from, to] = [a, b].map((id) => nodes.findIndex(({ spec }) => spec.id === id));
  return network.link(from!, to!)?.cut === false && network.link(to!, from!)?.cut === false;
}
