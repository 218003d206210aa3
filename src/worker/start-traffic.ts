/**
 * Makes sure that messages are flowing when the lab opens. It does so with ordinary commands that appear in the run's
 * script.
 */
import { ActionError, type Run } from "../sim/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { parseActions, ScriptError } from "../sim/script.ts";
import { SECOND } from "../sim/time.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import type { World } from "../sim/world.ts";

/** If no message or request is sent for this long, the run is considered finished. In simulated µs. */
const MAX_SILENCE = 5 * SECOND;

/**
 * Starts activity in a run when the lab opens. It releases any held messages and timers, turns traffic on if it's off,
 * and runs the lab guide's `start` commands.
 */
export function startTraffic(run: Run<LessonScenario>): void {
  const { lab, parameters } = run.scenario;
  if (!lab) return;
  const { network, holdTimers, settings } = run.world;
  const lines: string[] = [];
  const isHeld = ([from, to]: readonly [number, number]): boolean => network.link(from, to)!.held;
  if (network.holdAll || [...network.touched()].some(isHeld)) lines.push("release all");
  if (holdTimers) lines.push("release timers");
  if (lab.traffic) {
    const { parameter, values, gate } = lab.traffic;
    const normal = parameters.find(({ id }) => id === parameter)!.values[0]!.value;
    if (gate !== undefined && settings.parameters[gate] === "off") lines.push(`set ${gate} on`);
    if (gate === undefined && settings.parameters[parameter] === values[0])
      lines.push(`set ${parameter} ${normal}`);
  }
  for (const line of [...lines, ...(lab.start ?? [])]) {
    try {
      for (const action of parseActions(line, scriptSchemaOf(run.scenario), run.time))
        run.intervene(action);
    } catch (error) {
      // Skip the command if its node is down or doesn't exist under these settings.
      if (!(error instanceof ActionError || error instanceof ScriptError)) throw error;
    }
  }
}

/** Plays a copy of the run a few seconds past the playhead, and returns whether any node sends a message or makes a request. */
export function continues(run: Run<LessonScenario>): boolean {
  const copy = run.replay(
    () => true,
    () => undefined,
  );
  const count = ({ counters }: World): number => counters.sent + counters.calls;
  while (copy.step(run.time + MAX_SILENCE)) if (count(copy.world) > count(run.world)) return true;
  return false;
}
