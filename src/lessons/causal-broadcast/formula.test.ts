/** The formula for overtaking appears only while its assumptions hold. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const RACE = "seed 2; set answers friend; set thinking 100; latency all 0ms+200ms";
const OFF = "rule hold-back-queue off";

test("with the queue on, only the fraction delivered first is computed", () => {
  expect(figureOf(play(scenario, RACE, 10), "overtaking")).toMatchObject({
    rows: [{}, { cells: [null, { text: "0.0%" }] }],
    note: expect.stringContaining("without the hold-back queue"),
  });
});

test("without the queue, the formula accounts for think time", () => {
  const run = play(scenario, `${RACE}; ${OFF}; at 1s set thinking 200`, 2);
  expect(metricValueOf(run, "computed").value).toBe(9);
});

test.each([
  ["loss all 10%", "loses 10%"],
  ["at 1s crash bob; at 2s restart bob", "bob is down"],
  ["at 1s latency all 0ms+2s", "resent"],
  ["order all fifo", "FIFO"],
])("the formula is left out after “%s”", (fault, reason) => {
  expect(metricValueOf(play(scenario, `${RACE}; ${OFF}; ${fault}`, 3), "computed")).toMatchObject({
    value: null,
    note: expect.stringContaining(reason),
  });
});
