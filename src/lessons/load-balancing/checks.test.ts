/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["at 1s cut lb-s1; at 2s heal", "is cut"],
  ["loss all 10%", "loses 10%"],
  ["at 1s set workload off", "requests are off"],
  ["set algorithm two-choices", "at least 20 servers"],
  ["set algorithm two-choices; set servers 20", "longer than 10 ms"],
])("the published time is left out after: %s", (lines, note) => {
  const algorithm = lines.includes("algorithm") ? "" : "set algorithm random; ";
  expect(metricValueOf(play(scenario, algorithm + lines, 3), "published")).toMatchObject({
    value: null,
    note: expect.stringContaining(note),
  });
});

test("one server at any load is an M/M/1 queue", () => {
  const run = play(scenario, "set algorithm random; set servers 1; set load 75%", 1);
  expect(metricValueOf(run, "published").value).toBe(4);
});

test("two choices has a published time with many servers and hardly any delay", () => {
  const run = play(scenario, "set algorithm two-choices; set servers 23; latency all 1ms", 0.5);
  expect(metricValueOf(run, "published").value).toBeCloseTo(1.6145, 3);
});

test("refused requests count toward the percentiles", () => {
  const run = play(scenario, "set servers 2; at 3s crash s1; at 3s crash s2", 15);
  expect(metricValueOf(run, "p50").value).toBe(null);
});

test("nothing is claimed while the balancer is down", () => {
  const { world } = play(scenario, "at 1s crash lb", 2);
  expect(new Set(world.results.map(({ reason }) => reason))).toEqual(new Set(["lb is down"]));
});

test("progress is still checked with two of five servers down", () => {
  const run = play(scenario, "set load 30%; at 1s crash s1; at 1s crash s2", 5);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test("requests that are lost in a crash don't count as short stays", () => {
  const time = (lines: string) =>
    metricValueOf(play(scenario, `set servers 1; set load 150%; ${lines}`, 10.001), "time").value!;
  expect(time("at 10s crash s1")).toBeGreaterThan(1.1 * time("seed 1"));
});

test("the lab’s alarm tells an overload from normal traffic", () => {
  const { metric, atLeast } = lab.alarms![0]!;
  const valueAfter = (script: string) => metricValueOf(play(scenario, script, 10), metric).value;
  expect(valueAfter("at 1s crash s1; at 1s crash s2; at 1s crash s3")).toBeGreaterThanOrEqual(
    atLeast,
  );
  expect(valueAfter("set load 70%")).toBeLessThan(atLeast);
});
