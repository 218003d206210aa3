/**
 * Numbers read off a run's events, as `netsplit run --events` prints them. A twin's table (`twin.ts`) is checked by them.
 *
 *     time from A to B       from the first A to the first B after it: `1.6 s`, or `never`
 *     count A                how many there are; `count A after B before C` counts between two events
 *     lost                   how many acknowledged adds the last read lacks
 *
 * An event is named by words of its line, as in claims. `A or B`: either. `last A`: the last one. `A then B`: the first B after the first A.
 */
import { operationsIn } from "../checker/run-operations.ts";
import { elementsOf } from "../checker/models/set.ts";
import { textOf } from "../checker/value.ts";
import { formatEvent } from "../sdk/view/run-text.ts";
import { Run } from "../sim/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { parseScript, ScriptError } from "../sim/script.ts";
import { checkClaims, tells, type CheckedClaim } from "../sdk/teaching/claims.ts";
import { SECOND, type Micros } from "../sim/time.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { numeral } from "../sim/text/plural.ts";
import type { Playable } from "./scenario.ts";
import { readTwin, type Cell } from "./simulated-counterpart.ts";

/**
 * Checks a twin's claims, and each cell of its table against its own run. The simulation is played for as long as the recording lasts.
 * @throws ScriptError
 */
export function checkTwin(
  text: string,
  lesson: LessonScenario,
  recording: Playable,
): CheckedClaim[] {
  const { script, rows } = readTwin(text);
  const { duration } = recording.scenario.recorded.facts;
  const real = new Measured(new Run(recording.scenario, recording.script), duration);
  const simulated = new Measured(
    new Run(lesson, parseScript(script, scriptSchemaOf(lesson))),
    duration,
  );
  return [
    ...checkClaims(lesson, script),
    ...rows.flatMap((row) => [real.check(row.real), simulated.check(row.simulated)]),
  ];
}

class Measured {
  private readonly lines: readonly { readonly time: Micros; readonly text: string }[];

  constructor(
    private readonly run: Run<LessonScenario>,
    until: Micros,
  ) {
    run.seek(until);
    this.lines = run
      .events(1, run.world.lastEvent)
      .map((event) => ({ time: event.time, text: formatEvent(event, run.scenario) }));
  }

  check({ text, measure, line }: Cell): CheckedClaim {
    const instead = this.measure(measure, line);
    const holds = text === instead || text.startsWith(`${instead} `);
    return { line, claim: `${text} <= ${measure}`, holds, instead };
  }

  private measure(measure: string, line: number): string {
    const anchor = (event: string): number => {
      const at = this.find(event, -1);
      if (at < 0) throw new ScriptError(line, `“${event}” never happens`);
      return at;
    };
    const [, from, to] = /^time from (.+?) to (.+)$/.exec(measure) ?? [];
    if (from !== undefined && to !== undefined) {
      const first = anchor(from);
      const end = this.lines[this.find(to, first)];
      return end ? `${((end.time - this.lines[first]!.time) / SECOND).toFixed(1)} s` : "never";
    }
    const [, what, after, before] =
      /^count (.+?)(?: after (.+?))?(?: before (.+))?$/.exec(measure) ?? [];
    if (what !== undefined) {
      const between = this.lines.slice(
        after ? anchor(after) + 1 : 0,
        before ? anchor(before) : undefined,
      );
      return numeral(between.filter(({ text }) => names(what, text)).length);
    }
    if (measure === "lost") return numeral(this.lost());
    throw new ScriptError(line, "a measure is “time from A to B”, “count A” or “lost”");
  }

  /** The place of an event after another place; -1 where there is none. */
  private find(event: string, after: number): number {
    let at = after;
    for (const part of event.split(" then ")) {
      const [words, since] = [part.replace(/^last /, ""), at];
      const isIt = ({ text }: { text: string }, i: number) => i > since && names(words, text);
      at = words === part ? this.lines.findIndex(isIt) : this.lines.findLastIndex(isIt);
      if (at < 0) break;
    }
    return at;
  }

  private lost(): number {
    const done = operationsIn(this.run.history()).filter(({ outcome }) => outcome === "ok");
    const read = done.findLast(({ operation }) => operation.f === "read");
    const found = new Set(elementsOf(read?.value));
    return done.filter(
      ({ operation, returned }) =>
        operation.f === "add" &&
        returned! <= (read?.called ?? 0) &&
        !found.has(textOf(operation.value)),
    ).length;
  }
}

function names(event: string, line: string): boolean {
  return event.split(" or ").some((words) => tells(line, words));
}
