/** Reads the state of the callers and the server for invariants, metrics, and presets. */
import {
  contextOf,
  outstandingRequests,
  MILLISECOND,
  nodeSelectors,
  anyFault,
  SECOND,
  type QueueContext,
  type World,
  type LinkLimits,
} from "#sdk";
import { speedOf } from "./server.ts";
import { CALLER, loadIn, SERVER } from "./state.ts";

/** The callers, in order. */
export const callersIn = nodeSelectors(CALLER).all;

/** The server. */
export const serverIn = nodeSelectors(SERVER).one;

/** Returns the number of requests that are waiting or in service, which is 0 while the server is down. */
export function queueIn(world: World): number {
  const context = contextOf<QueueContext>(serverIn(world));
  return context === null ? 0 : outstandingRequests(context);
}

/** Returns whether the server is up and has an idle worker. */
export function isServerFree(world: World): boolean {
  const context = contextOf<QueueContext>(serverIn(world));
  return context !== null && serverIn(world).status === "up" && context.served.includes(null);
}

/** The highest load that the service is designed for. */
const DESIGN_LOAD = 0.7;
/** The longest one-way delay that doesn't count as a fault. */
const MAX_HEALTHY_LATENCY = 300 * MILLISECOND;

/** At full speed, a request practically never takes this long to serve. */
const SLOW_JOB = 4 * SECOND;

/** A duplicated request is work for the server, as a retry is. */
export const HEALTHY_LINKS: LinkLimits = { maxDelay: MAX_HEALTHY_LATENCY, maxDuplication: 0 };

/** Describes a request that still occupies a worker because it began while the server was slow. */
export function slowJobFault(world: World): string | null {
  const { spec, timers } = serverIn(world);
  return timers.some(({ set, time }) => time - set > SLOW_JOB)
    ? `${spec.id} is still working on a slow request`
    : null;
}

/** Returns whether a message is overdue, because its link is stalled or the user delayed it. */
function isStalled({ packets }: World): boolean {
  for (const { fate, sent, arrives, waits } of packets.values())
    if (fate === "arrives" && (waits !== null || arrives - sent > MAX_HEALTHY_LATENCY)) return true;
  return false;
}

/** Describes what could be causing an overload right now, as a clause. Returns null if there is no such trigger. */
export function triggerIn(world: World): string | null {
  const { parameters } = world.settings;
  if (speedOf(world.settings) < 1) return `the server runs at ${parameters["speed"]} of its speed`;
  if (loadIn(parameters) > DESIGN_LOAD)
    return `the load is ${parameters["load"]}, and the service is designed for ${100 * DESIGN_LOAD}%`;
  return (
    anyFault(world, HEALTHY_LINKS) ??
    slowJobFault(world) ??
    (isStalled(world) ? "a message is delayed" : null)
  );
}
