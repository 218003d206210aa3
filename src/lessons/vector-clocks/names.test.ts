/** A process that forgets its clock reuses event names, but a verdict must still tell the events apart. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

function results(lines: string) {
  const text = `scenario vector-clocks\nseed 1\nset workload off\n${lines}`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(5 * SECOND);
  return run.world.results;
}

test("two events with the same name are distinguished by their times", () => {
  const [clockCondition] = results(
    `rule durable-clock off
    at 1s fire q nextEvent
    at 1.5s crash q
    at 1.6s restart q
    at 2s fire q nextEvent`,
  );
  expect(clockCondition!.verdict).toBe("violated");
  expect(clockCondition!.expert).toContain(
    "q’s event at 1.00 s happened before q’s event at 2.00 s",
  );
  expect(clockCondition!.eli5).toContain("q’s event at 1.00 s came before q’s event at 2.00 s");
});

test("a wiped disk is outside the model, so it isn’t a violation", () => {
  for (const { verdict, expert = "Nothing was guaranteed." } of results(
    `at 1s fire q nextEvent
    at 1.5s crash q
    at 1.6s restart q wiped
    at 2s fire q nextEvent`,
  )) {
    expect(verdict).not.toBe("violated");
    expect(expert).toContain("Nothing was guaranteed.");
  }
});
