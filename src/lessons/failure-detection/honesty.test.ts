/** Tests that the checks, metrics, and formulas claim no more than they know. */
import { expect, test } from "vitest";
import { detectorOf } from "../../protocols/failure-detection/detectors.ts";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const valueOf = (script: string, id: string, seconds = 15) =>
  metricValueOf(play(scenario, script, seconds), id);

test("false alarms count even if they are never withdrawn", () => {
  expect(valueOf("at 2s cut n1-n2", "alarms").value).toBe(2);
});

test("the formula covers any fixed timeout and size", () => {
  expect(valueOf("set nodes 4; set detector 4.5s; loss all 50%", "formula").value).toBe(2.7);
});

test.each([
  ["at 2s crash n3; at 3s restart n3", "n3 is down"],
  ["loss n1-n3 50%", "different loss rates"],
  ["latency all 100ms..2s", "delays that vary"],
  ["set detector 2s", "delays that vary"],
])("the formula is withheld after “%s”", (script, reason) => {
  const { value, note } = valueOf(`loss all 10%; ${script}`, "formula");
  expect([value, note]).toEqual([null, expect.stringContaining(reason)]);
});

test("an outage doesn't lengthen the time between false alarms", () => {
  const script = "set detector 1.5s; loss all 20%; at 20s crash n1; at 20s crash n2";
  expect(valueOf(script, "between", 60).value).toBe(valueOf(script, "between", 22).value);
});

test("completeness isn't checked while a watcher is paused", () => {
  const run = play(scenario, "at 2s pause n1; at 2s crash n2", 10);
  expect(resultOf(run, "completeness")).toMatchObject({
    verdict: "not-checked",
    reason: "n1 is paused",
  });
});

test("phi accrual takes any threshold", () => {
  const detector = detectorOf({ rules: {}, parameters: { detector: "phi", phi: "2" } });
  // The 99th percentile of the normal distribution is 2.326348.
  expect(detector({ size: 9, mean: 0, deviation: 1_000_000 }, 0)).toBe(2_326_348);
});
