/** Tests what AP mode guarantees under random faults, and that no setting claims a guarantee that it violates. */
import { describe, expect, test } from "vitest";
import type { Run } from "../../sim/run.ts";
import { FAULT_DURATION, runWithFaults } from "../../sim/testing/faulty-run.ts";
import { testSeeds } from "../testing/seeds.ts";
import { scenario } from "./scenario.ts";

const monitorIndex = (monitor: string) => scenario.monitors.findIndex(({ id }) => id === monitor);

/** Every node that was asked has answered (Gilbert & Lynch’s availability: only silence is no answer), and the copies are the same. */
function expectConverged(run: Run, seed: number): void {
  expect(run.world.results[monitorIndex("eventual")], `seed ${seed}`).toEqual({ verdict: "holds" });
  for (const event of run.events(1, run.trace.last))
    if (event.type === "return" && event.data.data?.["mode"] === "AP")
      expect(event.data.outcome, `seed ${seed}`).toBe("ok");
}

describe("AP answers whatever happens, and converges", () => {
  testSeeds(scenario, {
    settings: (seed) => ({
      mode: "AP",
      conflicts: seed % 2 === 0 ? "last-write-wins" : "keep-both",
    }),
    quietFrom: FAULT_DURATION,
    recovered: expectConverged,
  });
});

describe("what is not promised is broken in some seed", () => {
  test.each([
    { mode: "AP", conflicts: "last-write-wins" },
    { mode: "AP", conflicts: "keep-both" },
    { mode: "CA", silence: "carry-on" },
  ])("$mode, $conflicts$silence: not linearizable", (parameters) => {
    const isBroken = (seed: number): boolean => {
      const run = runWithFaults(scenario, seed, { parameters });
      run.seek(FAULT_DURATION);
      return run.world.results[monitorIndex("linearizable")]!.verdict === "violated";
    };
    expect(Array.from({ length: 100 }, (_, i) => i + 1).some(isBroken)).toBe(true);
  });
});
