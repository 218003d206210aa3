/** What onlookers (judges, meters, set-ups) may see of the callers and their server. */
import {
  contextOf,
  healthyWhen,
  outstandingRequests,
  MILLISECOND,
  nodeSelectors,
  type QueueContext,
  type World,
} from "#sdk";
import { CALLER, loadIn, SERVER } from "./state.ts";

/** The callers, in order. */
export const callersIn = nodeSelectors(CALLER).all;

/** The node that everybody calls. */
export const serverIn = nodeSelectors(SERVER).one;

/** How many requests are at the server, waiting or in service; none while it is down. */
export function queueIn(world: World): number {
  const context = contextOf<QueueContext>(serverIn(world));
  return context === null ? 0 : outstandingRequests(context);
}

/** Whether the server is up and has a worker that has nothing to do. */
export function isServerFree(world: World): boolean {
  const context = contextOf<QueueContext>(serverIn(world));
  return context !== null && serverIn(world).status === "up" && context.served.includes(null);
}

/** The highest load that the service is made for. */
const DESIGN_LOAD = 0.7;
/** A way that takes no longer is no trouble. */
const MAX_HEALTHY_LATENCY = 300 * MILLISECOND;

/** A doubled request is work for the server, as a retry is. */
const isFaultless = healthyWhen(
  (slowest, _, { duplication }) => slowest <= MAX_HEALTHY_LATENCY && duplication === 0,
);

/** Whether a message has been on its way for longer than it should be: a link stalls, or a hand has delayed it. */
function isStalled({ packets }: World): boolean {
  for (const { fate, sent, arrives, waits } of packets.values())
    if (fate === "arrives" && (waits !== null || arrives - sent > MAX_HEALTHY_LATENCY)) return true;
  return false;
}

/** Whether nothing is wrong and the load is no more than the service is made for: no trigger is there. */
export function isCalm(world: World): boolean {
  const { parameters } = world.settings;
  return (
    parameters["speed"] === "100%" &&
    parameters["workload"] !== "off" &&
    loadIn(parameters) <= DESIGN_LOAD &&
    isFaultless(world) &&
    !isStalled(world)
  );
}
