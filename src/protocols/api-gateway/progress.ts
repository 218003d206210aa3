/** When an app has to get a response. A 401, 404, or 429 is the gateway doing its job, so it counts as service. */
import {
  clientsServed,
  linkFault,
  MILLISECOND,
  nodeFault,
  numberOf,
  queueWait,
  quorumFault,
  ruleOn,
  scaleByWorkload,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { API_KEYS, CANARY, ROUTES } from "./api.ts";
import { appConfig } from "./callers.ts";
import { AUTHENTICATE, gateways } from "./gateway.ts";

/** A round trip to a service and the wait in its queue both have to fit in the gateway's timeout of a second. */
const LIMITS = { maxDelay: 300 * MILLISECOND };
const MAX_WAIT = 300 * MILLISECOND;

/** Describes why a gateway may respond with 504. An app accepts that response and doesn't try another gateway. */
function upstreamFault(world: World, node: NodeState): string | null {
  const { id } = node.spec;
  const hasCanary = gateways.getContext(node)!.weight > 0;
  if (hasCanary && world.settings.parameters["release"] === "buggy")
    return `${id} sends requests to ${CANARY}, which has a bug`;
  for (const service of [...Object.values(ROUTES), ...(hasCanary ? [CANARY] : [])]) {
    const fault = nodeFault(world, service) ?? linkFault(world, id, service, LIMITS);
    if (fault !== null) return fault;
    if (queueWait(world, service) > MAX_WAIT)
      return `${service} is overloaded, so requests can time out in its queue`;
  }
  return null;
}

function blockedBy(world: World, client: NodeId): string | null {
  const fault = quorumFault(world, client, { ...LIMITS, members: gateways.names(world), size: 1 });
  if (fault !== null || (!(client in API_KEYS) && ruleOn(world.settings, AUTHENTICATE)))
    return fault;
  const { index } = world.node(client);
  const responding = gateways
    .all(world)
    .filter(
      (node) =>
        node.status === "up" &&
        !world.network.link(index, node.index)!.cut &&
        !world.network.link(node.index, index)!.cut,
    );
  return (
    responding.map((node) => upstreamFault(world, node)).find((clause) => clause !== null) ?? null
  );
}

export const appsServed = clientsServed({
  within({ parameters }) {
    const { timeout, thinkHigh } = appConfig("");
    // A request tries two gateways before it times out, so it can take several requests to find a healthy one.
    const failures = Math.floor((numberOf(parameters["gateways"]) - 1) / 2);
    const cycle = timeout + scaleByWorkload(thinkHigh, parameters["workload"]);
    return timeout + 2 * LIMITS.maxDelay + failures * cycle;
  },
  blockedBy,
  served: ({ outcome, data }) =>
    outcome === "ok" || (outcome === "fail" && data?.["answered"] === true),
});
