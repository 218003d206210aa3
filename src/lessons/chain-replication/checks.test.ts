/** Tests that the checks and metrics claim no more than they know, and that clients are served. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const LOAD = "set workload off; set load on; latency all 100ms";
const readsAt = (script: string, seconds: number) =>
  metricValueOf(play(scenario, script, seconds), "reads").value;

test("only answers that reach the web server count", () => {
  expect(readsAt(LOAD, 2.3)).toBe(1_000);
  expect(readsAt(`${LOAD}; at 2s cut n3>web`, 8)).toBe(0);
});

test("a light load is served in full", () => {
  expect(readsAt("set workload off; set load 600; latency all 100ms", 8)).toBeCloseTo(600, -2);
});

test("with CRAQ, reads of a dirty key are limited by the tail", () => {
  const craq = `${LOAD}; set reads apportioned`;
  expect(readsAt(craq, 2.3)).toBe(3_000);
  expect(readsAt(`${craq}; cut n2>n3; at 300ms client c1 write x A`, 7)).toBeLessThan(1_050);
});

test("the formulas are withheld during a fault", () => {
  const run = play(scenario, `${LOAD}; at 1s client c1 read y; at 2s slow n3 50ms`, 3);
  for (const id of ["throughput", "latency"])
    expect(figureOf(run, id)).toMatchObject({
      columns: ["measured"],
      note: expect.stringContaining("n3 is slow") as string,
    });
});

test.each([
  ["two removed servers name each other", "at 1s cut n1-master; at 1s cut n3-master"],
  [
    "five of six servers crash",
    `set replicas 6; ${[1, 2, 3, 4, 5].map((i) => `at 1s crash n${i}`).join("; ")}`,
  ],
])("clients find the chain after %s", (_, script) => {
  expect(resultOf(play(scenario, script, 45), "clients-served").verdict).toBe("holds");
});

test("the chain is broken by a cut between neighbors, or by a crash until it’s repaired", () => {
  const breaksAt = (script: string, seconds: number) =>
    metricValueOf(play(scenario, script, seconds), "breaks").value;
  expect(breaksAt("at 1s cut n1-n2", 8)).toBe(1);
  expect(breaksAt("at 1s cut n1-n3", 8)).toBe(0);
  expect(breaksAt("at 1s crash n2", 2)).toBe(1);
  expect(breaksAt("at 1s crash n2", 8)).toBe(0);
});

test("a cut between neighbors is named as the reason that writes stop", () => {
  expect(resultOf(play(scenario, "at 1s cut n1-n2", 5), "clients-served").reason).toBe(
    "the link from n1 to n2 is cut",
  );
});
