/** Helpers for lesson tests. They play a script and inspect the figures that the lesson draws. */
import { readFileSync } from "node:fs";
import { SECOND, type CheckResult, type Figure, type LessonScenario, type MetricValue } from "#sdk";
import { readFigures, readMetricValues } from "../../sdk/view/read-metrics.ts";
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
export function figureOf({ scenario, world }: Run<LessonScenario>, id: string): Figure | null {
  const figure = readFigures(scenario, world)[id];
  if (figure === undefined) throw new Error(`no metric draws the figure “${id}”`);
  return figure;
}

/** Returns the result of the monitor with this ID at the run's current time. */
export function resultOf({ scenario, world }: Run<LessonScenario>, id: string): CheckResult {
  const result = world.results[scenario.monitors.findIndex((monitor) => monitor.id === id)];
  if (!result) throw new Error(`there is no monitor “${id}”`);
  return result;
}

/** Returns the metric value with this ID at the run's current time, as the page would show it. */
export function metricValueOf({ scenario, world }: Run<LessonScenario>, id: string): MetricValue {
  const found = readMetricValues(scenario, world).find((value) => value.id === id);
  if (!found) throw new Error(`there is no metric value “${id}”`);
  return found;
}
