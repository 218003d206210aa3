/** Finds the assumptions of the false alarm formula that a network doesn't meet. */
import { maxLatency, type Latency, type Micros, type World } from "#sdk";

/** Returns the loss rate of the link from n2 to n1, which the formula uses for all links. */
export const lossIn = ({ network }: World): number => network.link(1, 0)!.conditions.loss;

/** Returns a clause if some link has another loss rate than {@link lossIn}, or else null. */
export function unevenLoss(world: World): string | null {
  const { network } = world;
  const loss = lossIn(world);
  for (const [from, to] of network.directions())
    if (network.link(from, to)!.conditions.loss !== loss)
      return "the links have different loss rates";
  return null;
}

function spreadOf(latency: Latency): Micros {
  if (latency.type === "exponential") return 10 * latency.mean;
  return latency.type === "uniform" ? maxLatency(latency) - latency.low : 0;
}

/** Returns how much two delays on the same link can differ, in simulated µs. */
export function jitterIn({ network }: World): Micros {
  let jitter = 0;
  for (const [from, to] of network.directions())
    jitter = Math.max(jitter, spreadOf(network.link(from, to)!.conditions.latency));
  return jitter;
}
