/** Tests that the checks, metrics, and formulas claim no more than they know. */
import { expect, test } from "vitest";
import { readPlots } from "../../sdk/view/read-metrics.ts";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("completeness holds only once every running member has confirmed the crash", () => {
  const verdictAfter = (script: string, seconds: number) =>
    resultOf(
      play(scenario, `set members 4; set multiplier 1; ${script}; at 1s crash n4`, seconds),
      "completeness",
    );
  expect(verdictAfter("seed 1", 1.2).verdict).toBe("not-checked");
  expect(verdictAfter("seed 1", 12).verdict).toBe("holds");
  expect(verdictAfter("at 0.5s pause n1", 15)).toMatchObject({
    verdict: "violated",
    guaranteed: false,
  });
});

test("a false suspicion is reported even if it was unavoidable", () => {
  const run = play(scenario, "at 1s partition n1 n2 n3 n4 | n5 n6 n7 n8", 4);
  expect(resultOf(run, "no-false-suspicion")).toMatchObject({
    verdict: "unknown",
    guaranteed: false,
  });
});

test("a crash is confirmed by all although another member is down", () => {
  const run = play(scenario, "set multiplier 1; at 1s crash n2; at 2s crash n6", 15);
  expect(metricValueOf(run, "confirmed").value).not.toBeNull();
});

test("the published curves give way to a note after a fault that they don't cover", () => {
  const notes = (script: string) =>
    readPlots(scenario, play(scenario, script, 3).world).map(({ note }) => note !== undefined);
  expect(notes("seed 1")).toEqual([false, false, false]);
  expect(notes("at 1s crash n6")).toEqual([true, false, false]);
  expect(notes("at 1s crash n6; at 2s loss all 20%")).toEqual([true, true, true]);
});
