import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["at 0s crash a1; at 0s crash a2", 8, "off"],
  ["at 0s crash a1; at 0s crash a2; at 0s crash a3", 1, "missing"],
  ["at 0s crash p1; at 0s crash p2", 1, "no-proposer"],
  ["partition p1 a1 a2 | p2 a3 a4 a5 l1 l2", 1, "cut-off"],
  ["7-challenge.txt", 8, "rejections"],
  ["rule adopt-highest-accepted off", 20, "decided"],
])("after “%s”, the alarm at %d s is %s", (script, seconds, expected) => {
  const run = play(scenario, script, seconds);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
