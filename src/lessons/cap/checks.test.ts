/** Tests that the checks and metrics claim no more than they know, and that clients are served. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["its nearest replica can't receive", "cut n2>n1; cut n3>n1; cut n4>n1; cut n5>n1"],
  [
    "the four nearest of nine are down",
    "set servers 9; set workload light; crash n1; crash n2; crash n3; crash n4",
  ],
])("a client that reaches a majority is served when %s", (_, script) => {
  expect(resultOf(play(scenario, script, 40), "clients-served").verdict).toBe("holds");
});

test.each([
  ["CP", "not-checked", 0],
  ["AP", "holds", 100],
])("nine replicas split 3-3-3 in %s mode", (mode, verdict, answered) => {
  const script = `set servers 9; set mode ${mode}; partition n1 n2 n3 c1 | n4 n5 n6 | n7 n8 n9 c2`;
  const run = play(scenario, script, 10);
  expect(resultOf(run, "clients-served").verdict).toBe(verdict);
  expect(metricValueOf(run, "available-1").value).toBe(answered);
});

test("timeouts raise the latency", () => {
  const script = ["n1", "n2", "n3"].map((id) => `at 10s crash ${id}`).join("; ");
  expect(metricValueOf(play(scenario, script, 30), "latency-write").value).toBeGreaterThan(1_400);
});
