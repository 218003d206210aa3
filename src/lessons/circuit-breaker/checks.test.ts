/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { readPlots } from "../../sdk/view/read-metrics.ts";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["at 1s crash s1", "s1 is down"],
  ["set load 85%", "the load is 85%"],
  ["set speed 80%", "runs at 80%"],
])("goodput isn't claimed while there is a trigger: %s", (script, reason) => {
  expect(resultOf(play(scenario, script, 2), "goodput-returns").reason).toContain(reason);
});

test("an overload is named as the reason why progress isn't checked", () => {
  expect(resultOf(play(scenario, "set load 120%", 2), "clients-served").reason).toContain(
    "132% of its capacity",
  );
});

test("a retry storm starves the callers, which only the breaker would prevent", () => {
  const script =
    "set load 70%; rule breaker off; rule retry-budget off; at 5s pause s1; at 11s resume s1";
  expect(resultOf(play(scenario, script, 40), "clients-served")).toMatchObject({
    verdict: "violated",
    guaranteed: false,
  });
});

test("a response that is lost counts as wasted work", () => {
  const run = play(scenario, "cut s1>c1; cut s1>c2; cut s1>c3", 2);
  expect(metricValueOf(run, "wasted").value).toBe(100);
});

test.each([
  ["seed 1", ["measured", "budget"]],
  ["rule breaker off; rule retry-budget off", ["measured", "geometric"]],
])("each curve appears only under the rules that it assumes: %s", (script, ids) => {
  const plot = readPlots(scenario, play(scenario, script, 1).world).find(
    ({ id }) => id === "amplification",
  );
  expect(plot!.series.map(({ id }) => id)).toEqual(ids);
});

test("the lab’s alarm tells an overload from normal traffic", () => {
  const { metric, atLeast } = lab.alarms![0]!;
  const valueAfter = (script: string) => metricValueOf(play(scenario, script, 8), metric).value;
  expect(valueAfter("rule breaker off; set load 150%")).toBeGreaterThanOrEqual(atLeast);
  expect(valueAfter("set load 60%")).toBeLessThan(atLeast);
});
