/** Tests that the checks and metrics claim no more than they know, and that clients are served. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a partition raises the time until all replicas have an update", () => {
  const run = play(scenario, "at 5s partition n1 c1 | n2 c2 n3 c3", 15);
  expect(metricValueOf(run, "everywhere").value).toBeGreaterThan(5_000);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test.each(["op-based", "state-based"])(
  "%s: the lab's alarm lasts as long as a partition",
  (spread) => {
    const { metric, atLeast } = scenario.lab!.alarms![0]!;
    const script = `set spread ${spread}; at 10s partition n1 c1 | n2 c2 n3 c3; at 20s heal`;
    const isRaised = (seconds: number) =>
      metricValueOf(play(scenario, script, seconds), metric).value! >= atLeast;
    expect([9, 19, 26].map(isRaised)).toEqual([false, true, false]);
  },
);
