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
 * A bad run as it is handed out: its script as text, which has been read back, played from its start and convicted again.
 * Null when that fails, which only a scenario that is not deterministic brings about.
 * @param kept how many of its interventions were there before the search.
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
    const sentence = `${failure.node ?? "A node"}’s program failed: ${failure.data.error}`;
    const title = "A program failed";
    return { ...counts, monitor, guaranteed: true, title, eli5: sentence, expert: sentence };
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

/** The number of the event by which a promise broke last. The search plays without meters, whose remarks are events too. */
function verdictIn(run: Run, monitor: string): number | undefined {
  return run
    .events(run.trace.first, run.world.lastEvent)
    .findLast(({ type, data }) => type === "verdict" && data.monitor === monitor)?.id;
}

/** Plays a script's text to its end; the run when it breaks that promise there, else null. */
export function reproduceAgain(scenario: Scenario, text: string, monitor: string): Run | null {
  const schema = scriptSchemaOf(scenario);
  const script = parseScript(text, schema);
  const run = new Run(scenario, script);
  run.seek(script.until ?? 0);
  if (monitor === FAULT) {
    const thrown = run.events(1, run.world.lastEvent).some(({ type }) => type === "error");
    return thrown ? run : null;
  }
  const place = run.scenario.monitors.findIndex(({ id }) => id === monitor);
  return run.world.results[place]?.verdict === "violated" ? run : null;
}
