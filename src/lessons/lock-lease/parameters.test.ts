/** Changes the lease and work time during random faults. NETSPLIT_SEEDS sets the number of seeds. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { seedCount } from "../../../tools/vite/test-tiers.ts";
import { emptyScript, type TimedIntervention } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scenario } from "./scenario.ts";

const SEEDS = seedCount(200);
const FAULT_DURATION = 12 * SECOND;

test(`changing the lease and work time mid-run violates no invariant in ${SEEDS} seeds`, () => {
  for (let seed = 1; seed <= SEEDS; seed += 2) {
    const changes = Array.from({ length: 8 }, (_, i): TimedIntervention => {
      const parameter = scenario.parameters[(seed + i) % 2]!;
      // With a lease of 3 s, 2 s of work would be refused.
      const values = parameter.values.map(({ value }) => value).filter((value) => value !== "3s");
      const at = Math.round((FAULT_DURATION * (i + 1)) / 9);
      return {
        at,
        what: { type: "set", parameter: parameter.id, value: values[(seed + i) % values.length]! },
      };
    });
    const steps = [...randomFaults(scenario, seed, FAULT_DURATION), ...changes].toSorted(
      (a, b) => a.at - b.at,
    );
    const one = new Run(scenario, { ...emptyScript(scenario.id, seed), steps });
    expect(violatedInvariant(one, FAULT_DURATION), `seed ${seed}`).toBeNull();
  }
});
