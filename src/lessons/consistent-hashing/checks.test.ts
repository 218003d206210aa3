/** The lesson’s checks and metrics when their assumptions fail. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const QUIET = "set workload off; set churn off";

test("jump hash isn’t monotone when a middle node leaves, and its formula doesn’t apply", () => {
  const run = play(scenario, `${QUIET}; set placement jump; at 1s client c1 leave s2`, 5);
  expect(resultOf(run, "monotone")).toMatchObject({ verdict: "unknown", guaranteed: false });
  expect(metricValueOf(run, "expected").value).toBe(null);
});

test("an uneven ring doesn’t claim bounded loads before its first change", () => {
  const result = resultOf(play(scenario, `${QUIET}; set virtual 1`, 1), "load-bound");
  expect(result.verdict).not.toBe("holds");
  expect(result.expert).toContain("⌈c·K/N⌉ is 10");
});

test("a stalled change has no load check and no share of moved keys", () => {
  const run = play(
    scenario,
    `${QUIET}; set placement bounded; at 1s crash s1; at 2s client c1 join s5`,
    6,
  );
  expect(resultOf(run, "load-bound").reason).toBe("keys are still moving");
  expect(metricValueOf(run, "moved").value).toBe(null);
});

test("a client that missed a view needs the node that its old view names", () => {
  const script = `${QUIET}; at 0.5s cut m1>c2; at 1s client c1 leave s1; at 5s crash s1; at 6s client c2 read k10`;
  const run = play(scenario, script, 13);
  expect(run.world.counters.unknown).toBe(1);
  expect(resultOf(run, "clients-served").verdict).toBe("not-checked");
});

test("clients must be served without the membership service", () => {
  expect(resultOf(play(scenario, "at 1s crash m1", 10), "clients-served").verdict).toBe("holds");
});
