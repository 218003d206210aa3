import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { DEDUPE_OPS, OP_BASED, SPREAD, STATE_BASED } from "./state.ts";
import { replicasOn } from "./testing/replicas.ts";

test.each([
  ["merges", STATE_BASED, ["likes", "stock"]],
  ["has no counters", OP_BASED, ["title", "cart", "note"]],
])("a duplicate is harmless to a replica that %s", (_, spread, keys) => {
  const scenario = replicasOn(keys);
  for (let seed = 1; seed <= 25; seed++) {
    const run = new Run(scenario, {
      ...emptyScript(scenario.id, seed),
      parameters: { [SPREAD]: spread },
      rules: { [DEDUPE_OPS]: false },
      steps: randomFaults(scenario, seed, 8 * SECOND),
    });
    expect(violatedInvariant(run, 18 * SECOND), `seed ${seed}`).toBeNull();
  }
});
