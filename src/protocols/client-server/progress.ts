/** When a client must be served. An unbounded queue guarantees nothing unless the load and the timeout leave room. */
import {
  clientsServed,
  groupFault,
  nodeSelectors,
  outstandingRequests,
  ruleOn,
  type NodeId,
  type QueueContext,
  type World,
} from "#sdk";
import {
  attemptsIn,
  CLIENT,
  loadIn,
  SERVER,
  SERVICE,
  TIMEOUT,
  timeoutIn,
  type Client,
} from "./machine.ts";
import { DELAYS, lateShare, totalTimeoutIn } from "./queueing.ts";

const clients = nodeSelectors<Client>(CLIENT);
const servers = nodeSelectors<QueueContext>(SERVER);

/** Service times have no upper bound, so progress counts as guaranteed if at most this fraction of calls can be late. */
const MAX_LATE_SHARE = 0.0025;
/** This factor leaves room for a client whose clock is a little slow. */
const SLACK = 1.15;

function blockedBy(world: World, id: NodeId): string | null {
  const [client, server] = [world.node(id), servers.one(world)];
  const totalTimeout = totalTimeoutIn(world.settings);
  const fault = groupFault(world, [id, server.spec.id], {
    maxDelay: Math.max(DELAYS[1], totalTimeout / 10),
  });
  if (fault !== null) return fault;
  const queue = servers.getContext(server);
  const queued = queue ? outstandingRequests(queue) : 0;
  if (queued > 1 && queued * SERVICE > totalTimeout / 2)
    return `${server.spec.id} is overloaded, with ${queued} requests to serve`;
  const longest = SLACK * timeoutIn(world.settings.parameters);
  const hasOldTimeout =
    client.timers.some(({ label, time, set }) => label === "timeout" && time - set > longest) ||
    (ruleOn(world.settings, TIMEOUT) &&
      clients.getContext(client)?.calls.some(({ timed }) => !timed));
  return hasOldTimeout
    ? `${id} is still waiting on a call that uses an earlier timeout setting`
    : null;
}

export const progress = clientsServed({
  within: (settings) => Math.round(SLACK * totalTimeoutIn(settings)),
  blockedBy,
  // In the worst case, every call is retried.
  guaranteed: (settings) =>
    ruleOn(settings, TIMEOUT) &&
    lateShare(attemptsIn(settings) * loadIn(settings.parameters), totalTimeoutIn(settings)) <=
      MAX_LATE_SHARE,
});
