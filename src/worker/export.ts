/** A run's trace as text for elsewhere. */
import type { Run } from "../sim/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { formatScript } from "../sim/script-text.ts";
import type { TraceFormat } from "./messages/index.ts";
import { shivizLog } from "./shiviz.ts";
import { toExportedEvent } from "./trace-format.ts";

/** Goes up when a reader of older traces could no longer make sense of one. */
const TRACE_VERSION = 1;

/** Everything up to the playhead. */
export function exportTrace(
  run: Run<LessonScenario>,
  as: TraceFormat,
  print = formatScript,
): string {
  return as === "trace" ? traceLines(run, print) : shivizLog(run);
}

/**
 * JSON lines: first a header that names the run and holds its whole script, then every trace event in order,
 * one per line, in the format that `trace-format.ts` defines.
 */
function traceLines(run: Run<LessonScenario>, print: typeof formatScript): string {
  const recording = run.record();
  const header = {
    netsplit: "trace",
    version: TRACE_VERSION,
    scenario: recording.scenario,
    events: run.world.lastEvent,
    script: print(recording),
  };
  const events = run.events(1, run.world.lastEvent).map(toExportedEvent);
  return `${[header, ...events].map((line) => JSON.stringify(line)).join("\n")}\n`;
}
