/** Tests that the lab's alarms are raised while something is wrong, and only then. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["set workload busy", "off"],
  ["at 4s crash storage", "stalled"],
  ["rule lease-expiry off; at 1s crash alice; at 3s restart alice", "stalled"],
  ["set lease 30s; at 1s crash alice", "absent"],
  ["at 1s crash alice", "off"],
])("after “%s,” the alarm is %s", (script, expected) => {
  const run = play(scenario, script, 20);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
