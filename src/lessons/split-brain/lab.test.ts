import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

const SPLIT_THEN_CRASH = "at 5s cut n1-n2; at 5s cut n1-n3; at 20s crash n1";

function alarmAt(script: string, seconds: number) {
  const run = play(scenario, script, seconds);
  return lab.alarms?.find(({ metric, atLeast }) => metricValueOf(run, metric).value! >= atLeast);
}

test("an alarm stays on while the new primary overwrites a crashed primary’s blocks", () => {
  const script = `at 4s rule fencing off; ${SPLIT_THEN_CRASH}`;
  expect(alarmAt(script, 28)).toMatchObject({ metric: "overwriting", outcome: "failing" });
  expect(alarmAt(script, 60)).toBeUndefined();
});

test("with fencing, the same faults raise no alarm", () => {
  expect(alarmAt(SPLIT_THEN_CRASH, 28)).toBeUndefined();
});
