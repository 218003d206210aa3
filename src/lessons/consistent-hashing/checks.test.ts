/** The lesson’s checks and metrics when their assumptions fail. */
import { expect, test } from "vitest";
import type { Ring } from "#sdk";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const QUIET = "set workload off; set churn off";

test("jump hash isn’t monotone when a middle node leaves, and its formula doesn’t apply", () => {
  const run = play(scenario, `${QUIET}; set placement jump; at 1s client c1 leave s2`, 5);
  expect(resultOf(run, "monotone")).toMatchObject({ verdict: "violated", guaranteed: false });
  expect(metricValueOf(run, "expected").value).toBe(null);
});

test("an uneven ring doesn’t claim bounded loads before its first change", () => {
  const result = resultOf(play(scenario, `${QUIET}; set keys 32; set virtual 1`, 1), "load-bound");
  expect(result.verdict).not.toBe("holds");
  expect(result.expert).toContain("the load limit is 10");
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

test("plots mark only what the run did as measured", () => {
  const { world } = play(scenario, `${QUIET}; at 1s client c1 join s5`, 5);
  const measured = scenario.metrics
    .flatMap((metric, i) => metric.plots?.(world.metrics[i], world) ?? [])
    .flatMap(({ id, series }) =>
      series.filter(({ kind }) => kind === "measured").map((one) => `${id}/${one.id}`),
    );
  expect(measured).toEqual(["moved/run", "loads/now"]);
});

test.each([
  ["ring", 3],
  ["mod", 12],
])("with %s, the canvas shows %i keys traveling in their transfers", (placement, count) => {
  const small = `${QUIET}; set nodes 3; set keys 16; set virtual 1; set placement ${placement}`;
  const { world } = play(scenario, `${small}; at 1s client c1 join s4`, 1.6);
  const index = scenario.metrics.findIndex(({ id }) => id === scenario.hashRing);
  const ring = scenario.metrics[index]!.figure!(world.metrics[index], world) as Ring;
  const carriers = ring.keys.flatMap(({ carrier }) => carrier ?? []);
  expect(carriers.map((id) => world.packets.get(id)!.message.type)).toEqual(
    Array.from({ length: count }, () => "Transfer"),
  );
  expect(ring.headline).toMatchObject({ title: `${count} of 16`, text: "keys moving" });
});

test("the percentage of moved keys isn’t rounded, because the final challenge averages it", () => {
  expect(metricValueOf(play(scenario, "4-a-node-joins.txt", 3), "moved").value).toBe(18.75);
});
