/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test("backpressure is named as the reason why producers wait", () => {
  const run = play(scenario, "set workers 2; set capacity 3; crash w1; crash w2", 12);
  expect(resultOf(run, "clients-served")).toMatchObject({
    reason: expect.stringContaining("backpressure"),
    expert: expect.stringContaining("hasn’t been served"),
  });
});

test("a job that is done again after many others still counts as a duplicate", () => {
  const run = play(
    scenario,
    "set workload rush; set workers 9; at 2s pause w1; at 20s resume w1",
    22,
  );
  const done = run
    .events(1, run.trace.last)
    .flatMap((event) =>
      event.type === "log" && event.data.name === "done" ? [event.data.data!["job"]] : [],
    );
  const duplicates = done.length - new Set(done).size;
  expect(duplicates).toBeGreaterThan(0);
  expect(metricValueOf(run, "duplicates").value).toBe(duplicates);
});

test.each([
  ["crash w1", undefined],
  ["set workload off; latency all 2s; loss all 10%", undefined],
  ["crash w1; at 1s pause w2; at 12s cut w3-broker", "unreachable"],
  ["at 4s set workload rush", "depth"],
])("after “%s”, the lab's alarm is %s", (script, expected) => {
  const run = play(scenario, script, 13);
  const alarm = lab.alarms!.find(
    ({ metric, atLeast }) => metricValueOf(run, metric).value! >= atLeast,
  );
  expect(alarm?.metric).toBe(expected);
});
