/** Tests that the lab's alarms are raised while something is wrong, and only then. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["set confirmations 2", "off"],
  ["cut g2>g1", "lone-attack"],
  ["cut g1-g2", "no-attack"],
  ["cut g2>g1; at 10s heal", "off"],
])("after “%s,” the alarm is %s", (script, expected) => {
  const run = play(scenario, script, 20);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
