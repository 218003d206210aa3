/** Gives invariants, metrics, and presets read access to the balancer and its servers. */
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

/** Returns the balancer's node. */
export const balancerIn = balancers.one;

/** Returns the balancer's context, or null while it's down. */
export function balancerOf(world: World): BalancerContext | null {
  return balancers.getContext(balancerIn(world));
}

export const isServer = servers.is;

/** Returns the servers, in order. */
export const serversIn = servers.all;

/** Returns a server's context, or null while it's down. */
export const queueOf = servers.getContext;

/** Returns the number of requests that are waiting or in service at a server, which is 0 while it's down. */
export function queueAt(node: NodeState): number {
  const context = queueOf(node);
  return context === null ? 0 : outstandingRequests(context);
}

/** Returns whether the link between two nodes is intact in both directions. */
export function isOpen({ network, nodes }: World, a: NodeId, b: NodeId): boolean {
  const [from, to] = [a, b].map((id) => nodes.findIndex(({ spec }) => spec.id === id));
  return network.link(from!, to!)?.cut === false && network.link(to!, from!)?.cut === false;
}
