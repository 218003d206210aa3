import { expect, test } from "vitest";
import { emptyScript, type TimedIntervention } from "../../kernel/intervention.ts";
import { Run } from "../../kernel/run.ts";
import { brokenInvariant } from "../../kernel/testing/troubled.ts";
import { SECOND } from "../../kernel/time.ts";
import { standingOf } from "../../protocols/swim/world.ts";
import { scenario } from "./scenario.ts";

test("a crash is confirmed by everybody, whichever member crashes and whenever", () => {
  for (let seed = 1; seed <= 10; seed++) {
    const node = `n${(seed % 8) + 1}`;
    const crash: TimedIntervention = {
      at: 2 * SECOND + 137_000 * seed,
      what: { type: "crash", node },
    };
    const run = new Run(scenario, { ...emptyScript(scenario.id, seed), steps: [crash] });
    expect(brokenInvariant(run, 26 * SECOND), `seed ${seed}`).toBe(null);
    for (const { spec, status } of run.world.nodes)
      if (status === "up")
        expect(standingOf(run.world, spec.id, node), `seed ${seed}`).toBe("confirm");
  }
});
