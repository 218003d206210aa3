/** Each rule’s record can be reached by hand as the search has done it. */
import { expect, test } from "vitest";
import { SECOND, type LessonScenario } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { Attempt } from "../../sdk/teaching/attempt.ts";
import { recordsOf } from "../../sdk/teaching/record.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";

/** The promise is broken within so long. */
const TIMEOUT = 60 * SECOND;

export function testRecords(scenario: LessonScenario): void {
  const records = recordsOf(scenario).map((record) => [record.rule, record] as const);

  test.each(records)(
    "without %s, the search’s run is the record, and an attempt by hand is judged against it",
    (rule, { opens, actions, breaks }) => {
      const script = [`scenario ${scenario.id}`, ...opens, ...actions].join("\n");
      const run = new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
      const attempt = new Attempt(run, { type: "record", rule });
      while (attempt.look().met === null && run.time < TIMEOUT) run.seek(run.time + SECOND);
      const met = { actions: actions.length };
      expect(attempt.look()).toMatchObject({ unfit: null, forbidden: null, met });
      expect(scenario.monitors.map(({ id }) => id)).toContain(breaks);
      // Judged again from what a link carries.
      const linked = new Run(scenario, run.record());
      linked.seek(run.time);
      expect(new Attempt(linked, { type: "record", rule }).look()).toEqual(attempt.look());
    },
  );
}
