/** The lesson’s checks and formula under faults. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("sums aren’t checked while no snapshot can finish", () => {
  const script = "at 1s cut p>q; at 5s heal";
  expect(resultOf(play(scenario, script, 4), "conservation").reason).toContain("p can’t reach q");
  expect(resultOf(play(scenario, script, 6), "conservation").verdict).toBe("holds");
});

test("the formula takes any number of banks and any rate", () => {
  const run = play(scenario, "set banks 9; set workload 0.5; latency all 500ms", 1);
  expect(metricValueOf(run, "computed").value).toBe(31);
});

test.each([
  ["loss all 10%", "loses 10%"],
  ["at 1s pause q; at 2s resume q", "q is paused"],
  ["at 1s fire q nextSnapshot", "q also started"],
])("the formula is left out after “%s”", (fault, reason) => {
  expect(metricValueOf(play(scenario, `latency all 500ms; ${fault}`, 3), "computed")).toMatchObject(
    {
      value: null,
      note: expect.stringContaining(reason),
    },
  );
});
