/** Tests that the lab's alarms are raised while something is wrong, and only then. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["set workload busy", "off"],
  ["at 4s crash r", "stuck"],
  ["at 4s crash r; at 10s restart r", "off"],
  ["rule wait-for-all off; set workload busy", "disputed"],
  ["rule merge-on-receive off; set workload off; at 18s fire p nextUpdate to q", "too-low"],
])("after “%s,” the alarm is %s", (script, expected) => {
  const run = play(scenario, script, 20);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
