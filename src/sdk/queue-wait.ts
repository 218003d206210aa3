/** Tells a check how far behind a queueing server (`request-queue.ts`) is, so that it can name an overload. */
import type { NodeId } from "../sim/behavior.ts";
import type { Micros } from "../sim/time.ts";
import type { World } from "../sim/world.ts";
import { contextOf } from "./protocol/machine.ts";
import type { QueueContext } from "./request-queue.ts";

/**
 * Estimates how long a new request would wait in a first-come, first-served queue, in simulated µs. It's 0 if a worker
 * is free or the server is down.
 *
 * @param speed - The server's speed, as a fraction of full speed.
 */
export function queueWait(world: World, id: NodeId, speed = 1): Micros {
  const node = world.node(id);
  const server = contextOf<QueueContext>(node);
  if (server === null || server.served.includes(null) || node.timers.length === 0) return 0;
  const { service, workers } = server.config;
  const untilFree = Math.max(0, Math.min(...node.timers.map(({ time }) => time)) - world.time);
  return Math.round(untilFree + (server.queue.length * service) / (workers * speed));
}
