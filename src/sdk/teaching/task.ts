/** Grades a lesson's tasks by matching their goals against trace events, formatted as the CLI prints them. */
import { formatEvent } from "../view/run-text.ts";
import type { LessonScenario } from "../lesson-scenario.ts";
import { parseScript } from "../../sim/script.ts";
import type { Settings } from "../../sim/settings.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { matchesClaim } from "./claims.ts";
import type { Goal } from "./goal.ts";
import type { Task } from "./scenes.ts";

export function goalOf(
  { script, goals, where, never, until }: Task,
  scenario: LessonScenario,
): Goal {
  const initial = {
    ...Object.fromEntries(scenario.parameters.map(({ id, values }) => [id, values[0]!.value])),
    ...parseScript(script, scriptSchemaOf(scenario)).parameters,
  };
  return () => {
    /** A goal is a sequence of events. Entry i counts how many events of goal i have occurred so far. */
    let reached = goals.map(() => 0);
    let parameters: Settings["parameters"] = initial;
    let failed = false;
    return {
      observe(event) {
        if (failed || (until !== null && event.time > until)) return;
        if (event.type === "intervention" && event.data.what.type === "set")
          parameters = { ...parameters, [event.data.what.parameter]: event.data.what.value };
        const text = formatEvent(event, scenario);
        failed = never.some(
          ({ after, events }) => event.time >= after && matchesClaim(text, events[0]!),
        );
        reached = goals.map(({ after, events }, i) => {
          const next = events[reached[i]!];
          const counts = next !== undefined && event.time >= after && matchesClaim(text, next);
          return reached[i]! + (counts ? 1 : 0);
        });
      },
      met: (time) =>
        !failed &&
        goals.every(({ events }, i) => reached[i] === events.length) &&
        where.every((condition) => holds(condition, parameters)) &&
        (until === null || time >= until),
    };
  };
}

/**
 * Evaluates a comparison such as `r + w > n` with the given parameter values.
 * @throws If the text isn't a comparison of sums of numbers and numeric parameters.
 */
export function holds(text: string, parameters: Settings["parameters"]): boolean {
  const [, left, sign, right] = /^([\w\s+-]+?)\s*([<>=])\s*([\w\s+-]+)$/.exec(text) ?? [];
  if (left === undefined || right === undefined)
    throw new Error(`“${text}” isn’t a comparison; write it like r + w > n`);
  const sum = (terms: string): number =>
    terms.split("+").reduce((total, term) => total + valueOf(term.trim(), parameters), 0);
  const by = sum(left) - sum(right);
  return sign === ">" ? by > 0 : sign === "<" ? by < 0 : by === 0;
}

function valueOf(term: string, parameters: Settings["parameters"]): number {
  const value = Number(parameters[term] ?? term);
  if (Number.isNaN(value)) throw new Error(`“${term}” is neither a number nor a numeric setting`);
  return value;
}
