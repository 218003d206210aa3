/** Compares the number of false alarms with the formula and with the lesson's text. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { drawAgain, MILLISECOND, SECOND } from "#sdk";
import { fraction } from "../../sim/random.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import type { Tally } from "../../protocols/failure-detection/alarms.ts";
import {
  afterMissing,
  DETECTORS,
  PERIOD,
  secondsBetweenAlarms,
  withGap,
} from "../../protocols/failure-detection/detectors.ts";
import { findLosses, forecast } from "../../protocols/failure-detection/forecast.ts";
import { scenario } from "./scenario.ts";

function played(text: string, seconds: number): Run {
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}
const countsOf = ({ world }: Run) => (world.metrics[0] as Tally).scores.map(({ count }) => count);

// The simulator can't deliver 400 million heartbeats, so these cases sample streaks of arrivals and losses directly.
test.each([
  { nodes: 100, loss: 0.01, missed: 3, seconds: 40_000, every: 102.03, tolerance: 21 },
  { nodes: 100, loss: 0.05, missed: 3, seconds: 2_000, every: 0.850611, tolerance: 0.08 },
  { nodes: 100, loss: 0.01, missed: 2, seconds: 2_000, every: 1.0203, tolerance: 0.1 },
  { nodes: 30, loss: 0.05, missed: 3, seconds: 20_000, every: 9.67937, tolerance: 0.9 },
])("$nodes nodes, $loss lost, $missed missed: an alarm every $every s", (row) => {
  const { nodes, loss, missed, seconds, every, tolerance } = row;
  expect(secondsBetweenAlarms(nodes, loss, missed) / every).toBeCloseTo(1, 4);
  let draws = 0;
  const inARow = (probability: number): number =>
    1 + Math.floor(Math.log(1 - fraction(drawAgain(1, draws++))) / Math.log(probability));
  const tooLong = afterMissing(missed) / PERIOD;
  let alarms = 0;
  for (let left = nodes * (nodes - 1) * seconds; left > 0;) {
    const lost = inARow(loss);
    if (lost + 1 >= tooLong) alarms++;
    left -= lost + inARow(1 - loss);
  }
  expect(Math.abs(seconds / alarms - every)).toBeLessThan(tolerance);
});

const prepared = (name: string) =>
  readFileSync(new URL(`runs/${name}.txt`, import.meta.url), "utf8");

test.each([
  { name: "7-ten", seconds: 200, nodes: 10, loss: 0.1, counts: [1_598, 155, 15] },
  { name: "8-hundred", seconds: 5, nodes: 100, loss: 0.01, counts: [309, 2, 0] },
])("$name counts what its captions say, within three deviations of the formula", (row) => {
  expect(countsOf(played(prepared(row.name), row.seconds)).slice(0, 3)).toEqual(row.counts);
  for (const missed of [1, 2, 3]) {
    const expected = (row.seconds - missed - 1) / secondsBetweenAlarms(row.nodes, row.loss, missed);
    expect(Math.abs(row.counts[missed - 1]! - expected)).toBeLessThan(3 * Math.sqrt(expected));
  }
});

test.each([
  { detector: "2.5s", place: 1, count: 6 },
  { detector: "phi-3", place: 4, count: 1 },
])(
  "the curve counts the mistakes that nodes really make with $detector",
  ({ detector, place, count }) => {
    const run = played(prepared("5-uneven").replace("phi-3", detector), 300);
    // The wait for the very first heartbeat doesn't count as a gap.
    const withdrawn = run
      .events(1, run.trace.last)
      .filter(
        (event) =>
          event.type === "log" &&
          event.data.name === "trusted" &&
          event.data.data!["silence"] !== event.time,
      );
    expect([withdrawn.length, countsOf(run)[place]]).toEqual([count, count]);
  },
);

test.each([1, 3, 8, 20] as const)(
  "at its timeout, phi %i has reached its threshold",
  (threshold) => {
    const z =
      DETECTORS[`phi-${threshold}`](withGap({ size: 1, mean: SECOND, deviation: 0 }, 3 * SECOND)) /
        SECOND -
      2;
    const step = 0.001;
    let tail = 0;
    for (let x = z + step / 2; x < 15; x += step) tail += step * Math.exp((-x * x) / 2);
    expect(-Math.log10(tail / Math.sqrt(2 * Math.PI))).toBeCloseTo(threshold, 4);
  },
);

test("the forecast predicts exactly the alarms that the nodes then raise", () => {
  const run = played(prepared("7-ten").replace("10%", "40%"), 0.01);
  const due: number[] = [];
  // The timeout ends half a period after the third heartbeat should have arrived.
  findLosses(run.world, 30 * SECOND, (sent) => due.push(sent + 50 * MILLISECOND + PERIOD / 2));
  run.seek(30 * SECOND);
  const raised = run
    .events(1, run.trace.last)
    .filter((event) => event.type === "log" && event.data.name === "suspected")
    .map(({ time }) => time);
  // The first timeout starts at boot instead of at a heartbeat, so leave it out.
  const later = (times: number[]) =>
    times.filter((time) => time > 4 * SECOND && time < run.time).toSorted((a, b) => a - b);
  expect(later(raised).length).toBeGreaterThan(50);
  expect(later(due)).toEqual(later(raised));
});

const forecastOf = ({ world }: Run) =>
  forecast.plots!(world.metrics[scenario.metrics.indexOf(forecast)] as boolean, world);

test("the hundred nodes have 38 false alarms in their first hour", () => {
  const [hour] = forecastOf(played(prepared("8-hundred"), 0.01));
  expect(hour!.series.map(({ points }) => Math.round(points.at(-1)![1]))).toEqual([38, 35]);
});

test("the hundred nodes' first false alarm is at 73.2 s, when n61 suspects n66", () => {
  const alarms: string[] = [];
  findLosses(played(prepared("8-hundred"), 0.01).world, 74 * SECOND, (sent, from, to) => {
    const due = sent + 8 * MILLISECOND + PERIOD / 2;
    alarms.push(`${(due / SECOND).toFixed(1)} s: ${to} suspects ${from}`);
  });
  expect(alarms).toEqual(["73.2 s: n61 suspects n66"]);
});

test("a run with a crash has no forecast", () => {
  expect(forecastOf(played("scenario failure-detection\nloss all 10%\nat 1s crash n1", 2))).toEqual(
    [],
  );
});
