/** The progress check. Clients must be served while the balancer works and most servers in rotation can keep up. */
import {
  clientsServed,
  formatSpan,
  groupFault,
  MILLISECOND,
  numberOf,
  queueWait,
  SECOND,
  type Monitor,
  type NodeState,
  type World,
} from "#sdk";
import { loadIn } from "./client.ts";
import type { BalancedService } from "./nodes.ts";
import { balancerIn, balancerOf, queueOf, serversIn } from "./selectors.ts";
import { speedOf } from "./server.ts";
import { isUp } from "./state.ts";

/** Any single request can go to a bad server, so the time limit leaves room for this many to arrive. */
const ARRIVALS = 20;

/** Creates the progress check for a service with these times. */
export function requestsServed({
  service,
  interval,
  timeout,
}: Omit<BalancedService, "servers">): Monitor {
  function serverFault(world: World, node: NodeState): string | null {
    const { id } = node.spec;
    // A server fails its health check unless a probe's round trip takes less than the interval.
    const maxDelay = interval / 2 - MILLISECOND;
    const fault = groupFault(world, [id, balancerIn(world).spec.id], { maxDelay });
    if (fault !== null) return fault;
    const speed = speedOf(queueOf(node)!);
    if (queueWait(world, id, speed) + service / speed < timeout / 2) return null;
    return `${id} is overloaded: a new request would take more than half of the ${formatSpan(timeout)} that a client waits`;
  }

  return clientsServed({
    within({ parameters }) {
      const gap = service / (loadIn(parameters) * numberOf(parameters["servers"]));
      return timeout + 4 * interval + Math.ceil((ARRIVALS * gap) / SECOND) * SECOND;
    },
    blockedBy(world, client) {
      const fault = groupFault(world, [balancerIn(world).spec.id, client], {
        maxDelay: timeout / 10,
      });
      if (fault !== null) return fault;
      const balancer = balancerOf(world)!;
      const faults = serversIn(world).map((node) => serverFault(world, node));
      const healthy = faults.filter((clause) => clause === null).length;
      if (healthy === 0) return `no server is healthy (${faults[0]})`;
      const used = faults.filter(
        (clause, i) => clause !== null && isUp(balancer, balancer.servers[i]!),
      );
      return used.length < healthy
        ? null
        : `at least half of the servers in rotation are unhealthy (${used[0]})`;
    },
  });
}
