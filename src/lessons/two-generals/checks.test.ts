/** Tests that the checks and metrics claim no more than they know. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  "cut g1-g2",
  "loss g1>g2 50%",
  "latency all 900ms",
  "at 0.5s crash g2",
  "rule wait-for-confirmation off",
  "at 1.01s drop m1",
])("the formula doesn't apply after “%s”", (lines) => {
  const run = play(scenario, lines, 2.6);
  expect(metricValueOf(run, "formula")).toMatchObject({
    value: null,
    note: expect.stringContaining("doesn’t apply"),
  });
  const tally = figureOf(run, "tally");
  expect(tally).toMatchObject({ below: expect.stringContaining("doesn’t apply") });
  expect(JSON.stringify(tally)).not.toContain('"fields"');
});

test("nights with a cut link aren't mixed into the count that the formula describes", () => {
  const run = play(scenario, "loss all 10%; at 2.7s cut g1-g2; at 6.7s heal", 8.6);
  expect(metricValueOf(run, "nights").value).toBe(2);
  expect(metricValueOf(run, "formula").value).toBe(9);
});

test("a general attacks alone if the other one is down at dawn", () => {
  const run = play(scenario, "at 2s crash g2", 2.6);
  expect(resultOf(run, "coordinated-attack").verdict).toBe("violated");
  expect(resultOf(run, "all-arrive")).toMatchObject({
    verdict: "not-checked",
    reason: "g2 is down",
  });
});

test("40 acknowledgments need a longer night", () => {
  expect(() => play(scenario, "set confirmations 40", 1)).toThrow(/longer night/);
  const run = play(scenario, "set night 5s; set confirmations 40", 6.1);
  expect(run.world.nodes.map(({ stateName }) => stateName)).toEqual(["attacking", "attacking"]);
});
