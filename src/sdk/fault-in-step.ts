/** Lets a metric remember that a formula's assumptions failed during the period that it measures. */
import { isDisturbance } from "../sim/active-fault.ts";
import type { Intervention } from "../sim/intervention.ts";
import { formatSeconds } from "../sim/time.ts";
import type { TraceEvent } from "../sim/trace.ts";
import type { World } from "../sim/world.ts";

/** These interventions change a message or a timer without leaving a fault that could be found afterward. */
const MANUAL: Partial<Readonly<Record<Intervention["type"], string>>> = {
  drop: "a message was dropped",
  duplicate: "a message was duplicated",
  deliver: "a message was delivered",
  delay: "a message was delayed",
  move: "a message was moved",
  fire: "a timer was fired",
  drift: "a clock’s rate was changed",
};

/**
 * Describes the fault that a step's events cause, or returns null. The clause is in the past tense, so it stays true
 * after the fault is repaired.
 *
 * @param findFault - Names the assumption that fails right now, as `anyFault` does. It's called only after a disturbance.
 */
export function faultInStep(
  events: readonly TraceEvent[],
  world: World,
  findFault: (world: World) => string | null,
): string | null {
  if (!events.some(isDisturbance)) return null;
  const time = formatSeconds(world.time);
  for (const event of events) {
    const action = event.type === "intervention" && MANUAL[event.data.what.type];
    if (action) return `${action} manually at ${time}`;
  }
  const fault = findFault(world);
  return fault === null ? null : `an assumption failed at ${time} (${fault})`;
}
