/** Compares the simulated message counts with the published formulas. */
import { expect, test } from "vitest";
import { MINUTE, SECOND, type Micros } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import {
  bullyWorst,
  cost,
  ringBest,
  ringMean,
  ringWorst,
} from "../../protocols/leader-election/metrics.ts";
import { scenario } from "./scenario.ts";

function played(lines: readonly string[], until: Micros, seed = 1): Run {
  const text = [`scenario ${scenario.id}`, `seed ${seed}`, ...lines].join("\n");
  const run = new Run(scenario, {
    ...emptyScript(scenario.id, seed),
    ...parseScript(text, scriptSchemaOf(scenario)),
  });
  while (run.time < until) run.advance(until);
  return run;
}

function metricValueOf({ world }: Run, id: string): number {
  const metricValues = cost.read(world.metrics[0] as never, world);
  return metricValues.find((metricValue) => metricValue.id === id)!.value!;
}

const HUNDRED = ["set algorithm ring", "set nodes 100"];
const mean = (values: readonly number[]) => values.reduce((a, b) => a + b, 0) / values.length;
const SEEDS = Array.from({ length: 60 }, (_, i) => i + 1);

test("a hundred nodes on a ring in random order need about 519 messages", () => {
  const counts = SEEDS.map((seed) => metricValueOf(played(HUNDRED, 5 * SECOND, seed), "messages"));
  expect(ringMean(100)).toBeCloseTo(518.738, 3);
  expect(Math.abs(mean(counts) - ringMean(100))).toBeLessThan(15);
});

test("in the worst order they need 5,050, in the best 199", () => {
  const falling = played([...HUNDRED, "set seats falling"], 5 * SECOND);
  expect(metricValueOf(falling, "messages")).toBe(5_050);
  expect(ringWorst(100)).toBe(5_050);
  const rising = played([...HUNDRED, "set seats rising"], 5 * SECOND);
  expect(metricValueOf(rising, "messages")).toBe(199);
  expect(ringBest(100)).toBe(199);
});

test("with one initiator, they need about 150", () => {
  const counts = SEEDS.map((seed) =>
    metricValueOf(
      played([...HUNDRED, "at 10ms hold timers", "at 20ms fire n50 call"], 8 * SECOND, seed),
      "messages",
    ),
  );
  expect(Math.abs(mean(counts) - 150)).toBeLessThan(10);
});

test("one initiator needs at most 2n - 1 messages before the announcement, so 3n - 1 in all", () => {
  const counts = [1, 2, 3, 4, 5, 6].map((n) => {
    const lines = ["set algorithm ring", "at 10ms hold timers", `at 20ms fire n${n} call`];
    return played(lines, 5 * SECOND).world.counters.sent;
  });
  expect([Math.min(...counts), Math.max(...counts), counts[3]]).toEqual([12, 17, 17]);
});

test("ten bully nodes need 89 messages when the lowest notices that the highest is down", () => {
  const run = played(
    ["set nodes 10", "at 1.5s crash n10", "at 2s fire n1 leaderTimeout"],
    3.5 * SECOND,
  );
  expect(metricValueOf(run, "messages")).toBe(89);
  expect(bullyWorst(10)).toBe(89);
});

test("a highest node that restarts each minute deposes a healthy leader each minute", () => {
  const lines = Array.from({ length: 60 }, (_, i) => [
    `at ${60 * i + 10}s crash n6`,
    `at ${60 * i + 30}s restart n6`,
  ]);
  expect(metricValueOf(played(lines.flat(), 60 * MINUTE), "deposed")).toBe(60);
});

test("a repeated candidacy during a bully election doesn't restart the count", () => {
  const run = played([], 0.9 * SECOND);
  expect(metricValueOf(run, "messages")).toBe(run.world.counters.sent);
});

test("the ring of scene 6 needs the 503 messages of its caption", () => {
  expect(metricValueOf(played(HUNDRED, 5 * SECOND, 5), "messages")).toBe(503);
});
