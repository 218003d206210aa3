/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

const FAST =
  "set others none; set consumers 4; set partitions 8; set session 4s; set setup 2s; latency all 5ms";

test("the computed stall time matches the measured one for any group", () => {
  const figure = JSON.stringify(
    figureOf(play(scenario, `${FAST}; at 6.5s crash c1`, 16), "standstill"),
  );
  const [, measured, computed] = /([\d.]+) s measured, ([\d.]+) s computed/.exec(figure)!;
  expect(Math.abs(Number(measured) - Number(computed))).toBeLessThan(0.4);
});

test.each([
  FAST,
  `${FAST}; at 6s pause broker; at 7s resume broker`,
  `${FAST}; at 6s crash c1; at 7s crash c2`,
  "at 6s crash c1",
])("no stall time is computed for: %s", (script) => {
  expect(figureOf(play(scenario, script, 18), "standstill")).toHaveProperty(
    "below",
    expect.stringContaining("doesn’t apply"),
  );
});

test("the delay is stale once the consumers are down, even though publishing continues", () => {
  const run = play(scenario, "set consumers 1; at 3s crash c1", 9);
  expect(metricValueOf(run, "delay").stale).toBe(true);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test.each([
  ["", false],
  ["at 4s crash c1; at 4s crash c2", true],
])("after “%s”, whether the lab warns about lag is %s", (script, isRaised) => {
  const { atLeast } = lab.alarms!.find(({ metric }) => metric === "lag")!;
  expect(metricValueOf(play(scenario, script, 25), "lag").value! >= atLeast).toBe(isRaised);
});
