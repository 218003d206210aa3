/** Helpers for lesson tests. They play a script and inspect the figures that the lesson draws. */
import { readFileSync } from "node:fs";
import { SECOND, type Figure, type LessonScenario } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";

/**
 * Plays a script for `seconds` of simulated time. `script` is either the name of a file in the lesson's `runs` folder,
 * such as `2-slow.txt`, or the script's lines joined with “; ”.
 */
export function play(
  scenario: LessonScenario,
  script: string,
  seconds: number,
): Run<LessonScenario> {
  const text = script.endsWith(".txt")
    ? readFileSync(new URL(`../${scenario.id}/runs/${script}`, import.meta.url), "utf8")
    : `scenario ${scenario.id}; ${script}`.replaceAll("; ", "\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(Math.round(seconds * SECOND));
  return run;
}

/** Returns the figure that the metric with this ID draws at the run's current time. */
export function figureOf(
  { scenario: { metrics }, world }: Run<LessonScenario>,
  id: string,
): Figure | null {
  const at = metrics.findIndex((metric) => metric.id === id);
  return metrics[at]!.figure!(world.metrics[at], world);
}
