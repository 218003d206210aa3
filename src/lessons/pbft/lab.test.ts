import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["at 1s crash r0", 2, "off"],
  ["at 1s crash r0; at 1s traitor r3 forges", 2, "excess-faults"],
])("after “%s”, the alarm at %d s is %s", (script, seconds, expected) => {
  const run = play(scenario, script, seconds);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
