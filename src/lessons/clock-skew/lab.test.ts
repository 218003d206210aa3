/** Tests that the lab's alarms are raised while something is wrong, and only then. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["clock n1 +2s", "off"],
  ["at 4s partition n1 c1 | n2 n3 c2 c3", "diverged"],
  ["at 4s cut n1-n2; at 10s heal", "off"],
])("after “%s,” the alarm is %s", (script, expected) => {
  const run = play(scenario, script, 20);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
