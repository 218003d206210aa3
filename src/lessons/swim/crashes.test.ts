import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { emptyScript, type TimedIntervention } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { believedStatus } from "../../protocols/swim/selectors.ts";
import { scenario } from "./scenario.ts";

test("every member confirms a crash, no matter which member crashes or when", () => {
  for (let seed = 1; seed <= 10; seed++) {
    const node = `n${(seed % 8) + 1}`;
    const crash: TimedIntervention = {
      at: 2 * SECOND + 137_000 * seed,
      what: { type: "crash", node },
    };
    const run = new Run(scenario, { ...emptyScript(scenario.id, seed), steps: [crash] });
    expect(violatedInvariant(run, 26 * SECOND), `seed ${seed}`).toBe(null);
    for (const { spec, status } of run.world.nodes)
      if (status === "up")
        expect(believedStatus(run.world, spec.id, node), `seed ${seed}`).toBe("confirm");
  }
});
