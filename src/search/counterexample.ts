import type { Script } from "../sim/intervention.ts";
import { Run } from "../sim/run.ts";
import { formatScript } from "../sim/script-text.ts";
import { parseScript } from "../sim/script.ts";
import type { Scenario } from "../sim/scenario.ts";
import { scenarioAt } from "../sim/variant.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { FAULT, type Found } from "./request.ts";
import type { Shrunk } from "./shrink.ts";

/**
 * Builds the reported counterexample and verifies it by parsing its script and replaying it from the start. Returns
 * null if the failure doesn't reproduce, which happens only if the scenario isn't deterministic.
 * @param kept The number of interventions that were in the script before the search.
 */
export function foundRun(scenario: Scenario, run: Shrunk, kept: number): Found | null {
  const script: Script = {
    ...run.start,
    version: scenario.version,
    until: run.at,
    steps: run.steps.map(({ at, what }) => ({ at, what })),
  };
  const { failure } = run;
  const monitor = failure.type === "error" ? FAULT : failure.data.monitor;
  const replayed = reproduceAgain(scenario, formatScript(script), monitor);
  if (replayed === null) return null;
  const counts = {
    script: formatScript({ ...script, hash: replayed.hash() }),
    at: run.at,
    interventions: run.steps.length - kept,
    events: verdictIn(replayed, monitor) ?? run.events,
  };
  if (failure.type === "error") {
    const message = `${failure.node ?? "A node"}’s protocol code threw an error: ${failure.data.error}`;
    const title = "Protocol error";
    return { ...counts, monitor, guaranteed: true, title, eli5: message, expert: message };
  }
  const { result, guaranteed } = failure.data;
  const { title, eli5 } = scenarioAt(scenario, run.start.parameters, run.start.seed).monitors.find(
    ({ id }) => id === monitor,
  )!;
  return {
    ...counts,
    monitor,
    guaranteed,
    title,
    eli5: result.eli5 ?? eli5,
    expert: result.expert ?? title,
  };
}

/**
 * Returns the ID of the monitor's last verdict event in a replayed run. The search saw this event under a different ID,
 * because it skips the events that metrics produce.
 */
function verdictIn(run: Run, monitor: string): number | undefined {
  return run
    .events(run.trace.first, run.world.lastEvent)
    .findLast(({ type, data }) => type === "verdict" && data.monitor === monitor)?.id;
}

/**
 * Replays a script and returns the run if it fails as expected, otherwise null. The expected failure is a violation of
 * `monitor`, or an error in protocol code if `monitor` is `FAULT`.
 */
export function reproduceAgain(scenario: Scenario, text: string, monitor: string): Run | null {
  const schema = scriptSchemaOf(scenario);
  const script = parseScript(text, schema);
  const run = new Run(scenario, script);
  run.seek(script.until ?? 0);
  if (monitor === FAULT) {
    const thrown = run.events(1, run.world.lastEvent).some(({ type }) => type === "error");
    return thrown ? run : null;
  }
  const index = run.scenario.monitors.findIndex(({ id }) => id === monitor);
  return run.world.results[index]?.verdict === "violated" ? run : null;
}
