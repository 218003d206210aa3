/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["at 2s crash g1; at 3s restart g1", "restarted"],
  ["rule rate-limit off", "is off"],
  ["set limiter window; at 2s clock g1 +60s", "clock was set"],
])("the computed bound is left out after: %s", (script, note) => {
  expect(figureOf(play(scenario, script, 4), "worst")).toMatchObject({
    columns: ["measured"],
    note: expect.stringContaining(note),
  });
});

test("lowering the limit discards the earlier peak", () => {
  expect(
    metricValueOf(play(scenario, "set limiter log; at 5s set limit 2", 8), "minute").value,
  ).toBe(2);
});

test("the limit, the bot's rate, and the number of gateways take any value", () => {
  const run = play(scenario, "set limiter log; set limit 7; set gateways 3; set bot 30", 2);
  expect(metricValueOf(run, "minute").value).toBe(21);
  expect(metricValueOf(play(scenario, "set bot 0.5", 9), "minute").value).toBe(4);
});

test("an app has to be served if one of two gateways is down", () => {
  expect(resultOf(play(scenario, "set gateways 2; crash g1", 15), "clients-served").verdict).toBe(
    "holds",
  );
});

test("the lab’s alarm sounds only if the flood reaches the service", () => {
  const { metric, atLeast } = lab.alarms![0]!;
  const valueAfter = (script: string) => metricValueOf(play(scenario, script, 1.5), metric).value;
  expect(valueAfter("set bot 250; rule rate-limit off")).toBeGreaterThanOrEqual(atLeast);
  expect(valueAfter("set bot 250")).toBeLessThan(atLeast);
});
