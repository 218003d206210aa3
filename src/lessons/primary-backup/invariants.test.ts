/** Tests that the guarantees survive mode changes, and that the unsafe modes really lose writes. */
import { expect, test } from "vitest";
import { SECOND, type Settings } from "#sdk";
import { seedCount } from "../../../tools/vite/test-tiers.ts";
import { emptyScript, type TimedIntervention } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scenario } from "./scenario.ts";

const SEEDS = seedCount(200);
const FAULT_DURATION = 9 * SECOND;
const MODES = scenario.parameters[0]!.values.map(({ value }) => value);

function faulty(
  seed: number,
  parameters: Settings["parameters"],
  settingChanges: readonly TimedIntervention[] = [],
): Run {
  const steps = [...randomFaults(scenario, seed, FAULT_DURATION), ...settingChanges].toSorted(
    (a, b) => a.at - b.at,
  );
  return new Run(scenario, { ...emptyScript(scenario.id, seed), parameters, steps });
}

test(`changing the mode during faults violates no guarantee in ${SEEDS} seeds`, () => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const settingChanges = Array.from({ length: 8 }, (_, i): TimedIntervention => ({
      at: Math.round((FAULT_DURATION * (i + 1)) / 9),
      what: { type: "set", parameter: "replication", value: MODES[(seed + i) % 3]! },
    }));
    expect(
      violatedInvariant(faulty(seed, {}, settingChanges), FAULT_DURATION),
      `seed ${seed}`,
    ).toBe(null);
  }
});

test.each([{ replication: "asynchronous" }, { silence: "carry-on" }])(
  "an acknowledged write is lost in some seed with %j",
  (parameters) => {
    const monitor = scenario.monitors.findIndex(({ id }) => id === "no-lost-write");
    for (let seed = 1; seed <= 400; seed++) {
      const run = faulty(seed, parameters);
      while (run.time < FAULT_DURATION) run.advance(FAULT_DURATION);
      if (run.world.results[monitor]?.verdict === "violated") return;
    }
    expect.fail("no seed up to 400 loses one");
  },
);
