import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["seed 1", 10, "off"],
  [
    "rule longest-chain off; at 1s partition m1 m2 | m3 m4 m5 shop mallory; at 12s heal",
    20,
    "fork-depth",
  ],
  ["5-challenge.txt", 6, "just-stolen"],
])("after “%s”, the alarm at %d s is %s", (script, seconds, expected) => {
  const run = play(scenario, script, seconds);
  const alarm = lab.alarms?.find(
    ({ metric, atLeast }) => (metricValueOf(run, metric).value ?? 0) >= atLeast,
  );
  expect(alarm?.metric ?? "off").toBe(expected);
});
