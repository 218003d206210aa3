/** Exports a run's trace as text for other tools. */
import type { Run } from "../sim/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { formatScript } from "../sim/script-text.ts";
import type { TraceFormat } from "./messages/index.ts";
import { shivizLog } from "./shiviz.ts";
import { toExportedEvent } from "./trace-format.ts";

/** Increment this when a format change would break existing trace readers. */
const TRACE_VERSION = 1;

/** Returns the trace up to the playhead as JSON Lines or as a ShiViz log. @throws ActionError if it's too long. */
export function exportTrace(
  run: Run<LessonScenario>,
  as: TraceFormat,
  format = formatScript,
): string {
  return as === "trace" ? traceLines(run, format) : shivizLog(run);
}

/**
 * Formats the trace as JSON Lines: a header with the lesson ID and the full script, then one line per trace event in
 * the format that `trace-format.ts` defines.
 */
function traceLines(run: Run<LessonScenario>, format: typeof formatScript): string {
  const recording = run.record();
  const header = {
    netsplit: "trace",
    version: TRACE_VERSION,
    scenario: recording.scenario,
    events: run.world.lastEvent,
    script: format(recording),
  };
  const events = run.allEvents().map(toExportedEvent);
  return `${[header, ...events].map((line) => JSON.stringify(line)).join("\n")}\n`;
}
