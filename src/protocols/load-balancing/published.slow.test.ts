/**
 * Compares the simulated queues with published results. `time` is the mean time that a request spends at a server,
 * in mean service times, as the page shows it.
 *
 * Each measurement is the mean of independent runs after a warm-up, and it must be within four standard errors of
 * the formula. The M/M/1 formula for random choice is exact for any number of servers. The formula for two choices
 * is a limit, so the test allows an extra error of 1/n for n servers.
 */
import { describe, expect, test } from "vitest";
import { SECOND } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { measuredTail, queueLengths, timeAtServer } from "./metrics.ts";
import { mm1Time, supermarketTime, tailOf } from "./published.ts";
import { balanced, SMALL } from "./testing/balanced.ts";
import fixture from "./published.fixture.json";

describe("the formulas give the published figures", () => {
  test("M/M/1", () => {
    for (const [load, time] of Object.entries(fixture.mm1))
      expect(mm1Time(Number(load)), load).toBeCloseTo(time, 3);
  });

  test("the supermarket model with one, two, three and five choices", () => {
    for (const [load, row] of Object.entries(fixture.supermarket))
      for (const [choices, time] of Object.entries(row))
        expect(supermarketTime(Number(load), Number(choices)), `${load}, ${choices}`).toBeCloseTo(
          time,
          3,
        );
  });
});

/** Runs one seed and returns the measurements taken after its warm-up. */
function measure(
  algorithm: "random" | "two-choices",
  load: number,
  { servers, warm, long }: { servers: number; warm: number; long: number },
  seed: number,
) {
  // The latency is negligible, so the balancer's counts are always current.
  const scenario = balanced({ ...SMALL, servers }, { type: "fixed", value: 1 });
  const run = new Run(scenario, {
    ...emptyScript(scenario.id, seed),
    parameters: { algorithm, load: `${100 * load}%` },
    rules: { "health-check": false },
    // Changing the weight restarts the measurement without affecting either algorithm.
    steps: [{ at: warm * SECOND, what: { type: "set", parameter: "weight", value: "50%" } }],
  });
  run.seek((warm + long) * SECOND);
  const state = run.world.metrics[
    scenario.metrics.findIndex(({ id }) => id === "queues")
  ] as ReturnType<typeof queueLengths.start>;
  return { time: timeAtServer(state, run.world)!, tail: measuredTail(state, run.world) };
}

/** Returns the mean and standard error of independent measurements. */
function pooled(figures: readonly number[]): { mean: number; error: number } {
  const mean = figures.reduce((a, b) => a + b, 0) / figures.length;
  const squares = figures.reduce((sum, figure) => sum + (figure - mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (figures.length - 1) / figures.length) };
}

describe.each([
  ["random", 0.5, 1, { servers: 20, warm: 10, long: 50 }, 8],
  ["random", 0.7, 1, { servers: 20, warm: 20, long: 60 }, 8],
  ["two-choices", 0.5, 2, { servers: 100, warm: 6, long: 12 }, 4],
  ["two-choices", 0.7, 2, { servers: 100, warm: 8, long: 12 }, 4],
] as const)("%s at a load of %d", (algorithm, load, choices, long, seeds) => {
  test("waiting times and queue lengths match the formulas", () => {
    const runs = Array.from({ length: seeds }, (_, i) => measure(algorithm, load, long, i + 1));
    // With one choice nothing depends on the number of servers.
    const finite = choices === 1 ? 0 : 1 / long.servers;
    const time = pooled(runs.map((run) => run.time));
    const published = supermarketTime(load, choices);
    console.log(
      `${algorithm}, load ${load}: ${time.mean.toFixed(3)} ± ${time.error.toFixed(3)} measured, ${published.toFixed(4)} published`,
    );
    expect(time.error / published, "the standard error is small enough").toBeLessThan(0.06);
    expect(Math.abs(time.mean - published)).toBeLessThan(4 * time.error + finite * published);
    for (let length = 1; length <= 3; length++) {
      const share = pooled(runs.map(({ tail }) => tail[length] ?? 0));
      const expected = 100 * tailOf(load, choices, length);
      expect(Math.abs(share.mean - expected), `at least ${length}`).toBeLessThan(
        4 * share.error + 100 * finite,
      );
    }
  });
});
