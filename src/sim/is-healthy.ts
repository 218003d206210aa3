/** Detects fault-free periods, which liveness properties depend on. */
import { TRUE_RATE } from "./clock.ts";
import { maxLatency, type LinkConditions } from "./conditions.ts";
import type { Network } from "./network.ts";
import type { Micros } from "./time.ts";
import type { World } from "./world.ts";

/**
 * Returns a predicate that is true when every node is up, honest, and at full speed, every clock is within 10% of the
 * true rate, no timers are held, and every link delivers its messages in time.
 *
 * @param inTime - Given a link's worst-case delay in one direction, returns whether that is fast enough for the
 * protocol's timeouts. It can also check the link's other conditions, for example to reject duplication.
 */
export function healthyWhen(
  inTime: (slowest: Micros, world: World, conditions: LinkConditions) => boolean,
): (world: World) => boolean {
  // Cache the result for each `Network` object, because those are immutable and rarely replaced.
  const cache = new WeakMap<Network, boolean>();
  const isNetworkHealthy = (world: World): boolean => {
    for (const [from, to] of world.network.directions()) {
      const { cut, held, conditions } = world.network.link(from, to)!;
      if (cut || held || conditions.loss > 0) return false;
      if (!inTime(maxLatency(conditions.latency), world, conditions)) return false;
    }
    return true;
  };
  return (world) => {
    let healthy = cache.get(world.network);
    if (healthy === undefined) cache.set(world.network, (healthy = isNetworkHealthy(world)));
    return (
      healthy &&
      !world.holdTimers &&
      world.connections.size === 0 &&
      world.nodes.every(
        ({ status, clock, slow, traitor }) =>
          status === "up" &&
          slow === 0 &&
          traitor === null &&
          clock.rate > 0.9 * TRUE_RATE &&
          clock.rate < 1.1 * TRUE_RATE,
      )
    );
  };
}
