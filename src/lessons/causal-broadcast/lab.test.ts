/** Tests that the lab's alarms are raised while something is wrong, and only then. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["set workload busy", "off"],
  ["rule hold-back-queue off; set workload busy", "early"],
  ["at 4s partition ann | bob cat", "behind"],
  ["at 4s crash bob; at 9s restart bob", "off"],
])("after “%s,” the alarm is %s", (script, expected) => {
  const run = play(scenario, script, 20);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
