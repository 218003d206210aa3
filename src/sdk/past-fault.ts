/**
 * Finds faults that still matter after they are repaired. A measurement that includes a fault can't be compared with a
 * formula, and a wiped disk stays wiped. Like those in `active-fault.ts`, these functions return a clause or null.
 */
import { anyFault, isDisturbance } from "../sim/active-fault.ts";
import type { NodeId } from "../sim/behavior.ts";
import { maxLatency } from "../sim/conditions.ts";
import type { StepView } from "../sim/monitor.ts";
import { formatSeconds, formatSpan, type Micros } from "../sim/time.ts";
import type { World } from "../sim/world.ts";

/** Describes the first wiped disk in the run so far. Pass `nodes` to consider only their disks. */
export function wipeFault({ past }: World, nodes?: readonly NodeId[]): string | null {
  for (const { at, what } of past.steps)
    if (what.type === "restart" && what.wiped && (nodes?.includes(what.node) ?? true))
      return `${what.node}’s disk was wiped at ${formatSeconds(at)}`;
  return null;
}

/** The shortest and longest one-way delay that a formula assumes, in simulated µs. */
type Delays = readonly [low: Micros, high: Micros];

/**
 * Describes a fault that is in effect as a measurement begins. If `delays` is given, a link with other delays counts as
 * a fault. This visits every link, so keep the result and update it with {@link faultWhileMeasuring}.
 */
export function faultAtStart(world: World, delays?: Delays): string | null {
  const fault = anyFault(world, { maxDuplication: 0 }) ?? (delays && delayFault(world, delays));
  return fault
    ? `this measurement includes a fault (at ${formatSeconds(world.time)}, ${fault})`
    : null;
}

/** Returns the first fault of a measurement, given the one found before this step (`earlier`). */
export function faultWhileMeasuring(
  earlier: string | null,
  { events }: StepView,
  world: World,
  delays?: Delays,
): string | null {
  if (earlier !== null || !events.some(isDisturbance)) return earlier;
  return events.some((event) => event.type === "intervention" && "message" in event.data.what)
    ? `a message was tampered with at ${formatSeconds(world.time)}`
    : faultAtStart(world, delays);
}

function delayFault({ network }: World, [low, high]: Delays): string | null {
  for (const direction of network.directions()) {
    const { latency } = network.link(...direction)!.conditions;
    const longest = latency.type === "exponential" ? Infinity : maxLatency(latency);
    if (longest > high || (latency.type === "uniform" ? latency.low : longest) < low)
      return `a link’s delay isn’t between ${formatSpan(low)} and ${formatSpan(high)}`;
  }
  return null;
}
