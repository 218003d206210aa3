import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["at 0s traitor g0 splits", 6, "off"],
  ["set order attack; at 0s crash g3", 6, "off"],
  ["set m 0; at 0s traitor g0 splits", 5.2, "split"],
  ["set order attack; partition g0 g1 | g2 g3", 4, "disobeyed"],
])("after “%s”, the alarm at %d s is %s", (script, seconds, expected) => {
  const run = play(scenario, script, seconds);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
