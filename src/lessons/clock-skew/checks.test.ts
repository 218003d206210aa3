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

const MANY_WRITES = Array.from(
  { length: 100 },
  (_, i) => `at ${4_000 + 300 * i}ms client c1 write x v${i}`,
);

test("a write that was acknowledged long before it loses is still counted", () => {
  const script = [
    "set workload off; rule hybrid-clock off; clock n1 +3600s; partition n1 c1 | n2 n3 c2",
    "at 1s client c1 write x old; at 2s client c2 write x new; at 3s clock n1 +0s",
    ...MANY_WRITES,
    "at 40s heal",
  ];
  expect(metricValueOf(play(scenario, script.join("; "), 50), "dropped").value).toBe(1);
});

test("lost updates aren't ruled out after a forgotten version arrives", () => {
  const script = ["set workload off; latency n1>n3 40s; latency n2>n3 40s", ...MANY_WRITES];
  expect(resultOf(play(scenario, script.join("; "), 46), "no-lost-update").verdict).toBe(
    "not-checked",
  );
});
