import type { Run } from "../sim/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { formatSeconds } from "../sim/time.ts";
import { vectorClocks } from "./messages/happened-before.ts";
import { Rows } from "./rows.ts";

/** The verb that precedes a message's label, by event type. */
const VERBS: Readonly<Record<string, string>> = { send: "sends ", deliver: "gets " };

/**
 * Formats the trace up to the playhead for ShiViz's default parser, `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`
 * (Beschastnikh et al. 2016). Each node event gets a description line, then a line with the node and its vector clock
 * as JSON. Link events, interventions, and verdicts have no clock and are omitted.
 */
export function shivizLog(run: Run<LessonScenario>): string {
  const rows = new Rows(run.scenario);
  const traceRows = run.allEvents().map((event) => rows.row(event));
  // ShiViz reads its parser expression and delimiter from the first two lines. Empty lines select the defaults.
  const lines = ["", ""];
  for (const { row, node, clock } of vectorClocks(traceRows)) {
    const label = `${VERBS[row.type] ?? ""}${row.label}`.replaceAll(/\s+/g, " ");
    lines.push(`${formatSeconds(row.time)} ${label}`, `${node} ${JSON.stringify(clock)}`);
  }
  return `${lines.join("\n")}\n`;
}
