import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["at 2s crash n1", 8, "off"],
  ["at 2s crash n1; at 2s crash n2", 3, "missing"],
  ["partition n1 | n2 | n3", 3, "missing"],
  ["set scheduler hostile", 4, "failed-rounds"],
])("after “%s”, the alarm at %d s is %s", (script, seconds, expected) => {
  const run = play(scenario, script, seconds);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
