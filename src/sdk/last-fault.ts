/**
 * Remembers the latest fault for a metric. A formula may stand beside a measurement only if its assumptions held for
 * the whole period that was measured, so a fault still matters after it has been repaired.
 */
import { isDisturbance } from "../sim/active-fault.ts";
import type { StepView } from "../sim/monitor.ts";
import { formatSeconds, type Micros } from "../sim/time.ts";
import type { TraceEvent } from "../sim/trace.ts";
import type { World } from "../sim/world.ts";

export interface LastFault {
  /** The fault, as a clause such as `s2 is down`. */
  readonly clause: string;
  /** When it ended, in simulated µs, or null while it lasts. */
  readonly ended: Micros | null;
}

/** These interventions disturb a run without leaving a lasting fault. */
const TAMPERING: ReadonlySet<string> = new Set(["drop", "duplicate", "delay", "move", "fire"]);

const tampers = (event: TraceEvent): boolean =>
  event.type === "intervention" && TAMPERING.has(event.data.what.type);

/**
 * Returns the latest fault after a step, or the same object if nothing changed.
 *
 * @param obstacle - Names the assumption that fails right now, as a clause, or returns null.
 */
export function trackFault(
  last: LastFault | null,
  { events }: StepView,
  world: World,
  obstacle: (world: World) => string | null,
): LastFault | null {
  const isActive = last?.ended === null;
  if (!isActive && !events.some(isDisturbance)) return last;
  const clause = obstacle(world);
  if (clause !== null) return isActive && last.clause === clause ? last : { clause, ended: null };
  if (events.some(tampers))
    return { clause: "a message or timer is changed manually", ended: world.time };
  return isActive ? { ...last, ended: world.time } : last;
}

/** Describes the fault as a clause if it was in effect after `from` (simulated µs). Otherwise returns null. */
export function faultSince(last: LastFault | null, from: Micros): string | null {
  if (last === null) return null;
  if (last.ended === null) return last.clause;
  if (last.ended <= from) return null;
  return `the measurement includes a fault that ended at ${formatSeconds(last.ended)} (${last.clause})`;
}
