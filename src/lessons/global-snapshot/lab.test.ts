/** Tests that the lab's alarms are raised while something is wrong, and only then. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["set workload 4", "off"],
  ["at 5s set workload off", "off"],
  ["at 4s cut p-q", "overdue"],
  ["at 4s cut p-q; at 9s heal", "off"],
  ["set workload 4; rule record-channels off", "miscounted"],
])("after “%s,” the alarm is %s", (script, expected) => {
  const run = play(scenario, script, 20);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
