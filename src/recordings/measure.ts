/**
 * Measures a run from its events, as `netsplit run --events` prints them. The results verify the table that compares a
 * real recording with its simulation (see `simulated-counterpart.ts`). There are three measures:
 *
 * - `time from A to B`: the time from the first A to the next B, such as `1.6 s` or `never`.
 * - `count A`: the number of A events. `count A after B before C` counts between two events.
 * - `lost`: the number of acknowledged `add` operations whose values are missing from the last read.
 *
 * A, B, and C are words to match in an event's printed line, as in a lesson script's claims. `A or B` matches either,
 * `last A` matches the last A, and `A then B` matches the first B after the first A.
 */
import { operationsIn } from "../checker/run-operations.ts";
import { elementsOf } from "../checker/models/set.ts";
import { canonicalString } from "../checker/value.ts";
import { formatEvent } from "../sdk/view/run-text.ts";
import { Run } from "../sim/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { parseScript, ScriptError } from "../sim/script.ts";
import { checkClaims, matchesClaim, type CheckedClaim } from "../sdk/teaching/claims.ts";
import { SECOND, type Micros } from "../sim/time.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { numeral } from "../sim/text/plural.ts";
import type { Playable } from "./scenario.ts";
import { readCounterpart, type Cell } from "./simulated-counterpart.ts";

/**
 * Verifies the script that simulates a recording's experiment. It checks the script's claims, and checks each cell of
 * its comparison table against the real or simulated run. The simulation plays for as long as the recording lasts.
 * @throws ScriptError
 */
export function checkCounterpart(
  text: string,
  lesson: LessonScenario,
  recording: Playable,
): CheckedClaim[] {
  const { script, rows } = readCounterpart(text);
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
    throw new ScriptError(line, "a measure must be “time from A to B”, “count A”, or “lost”");
  }

  /** Returns the index of the matching event after index `after`, or -1 if there is none. */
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
        !found.has(canonicalString(operation.value)),
    ).length;
  }
}

function names(event: string, line: string): boolean {
  return event.split(" or ").some((words) => matchesClaim(line, words));
}
