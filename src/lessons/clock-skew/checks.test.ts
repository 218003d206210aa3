/** Tests that the checks and metrics claim no more than they know, and that clients are served. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const PHYSICAL = "rule hybrid-clock off; clock n1 +2s";

test("the hybrid clock's theorems aren't claimed while it is off", () => {
  const { results } = play(scenario, PHYSICAL, 1).world;
  for (const result of results.slice(1, 4)) expect(result.reason).toBe("the hybrid clock is off");
});

test("physical timestamps count as wrong too", () => {
  expect(metricValueOf(play(scenario, PHYSICAL, 5), "stamps-wrong").value).toBeGreaterThan(1_990);
});

test("a client needs only its own replica", () => {
  const run = play(scenario, "set servers 6; crash n4; crash n5; crash n6; cut n1-n2", 8);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test("writes that lose to a very old one are still counted", () => {
  const writes = Array.from(
    { length: 70 },
    (_, i) => `at ${2_000 + 300 * i}ms client c2 write x v${i}`,
  );
  const start =
    "set workload off; rule hybrid-clock off; clock n1 +3600s; at 1s client c1 write x old";
  const run = play(scenario, [start, ...writes].join("; "), 25);
  expect(metricValueOf(run, "dropped").value).toBe(70);
});
