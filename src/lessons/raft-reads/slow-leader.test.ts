/** Tests leases when the leader’s clock is slow and the followers’ clocks are fast. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

/** Isolates the leader and a client under the maximum drift. Returns the ID of the violated invariant, or null. */
function slowLeader(seed: number, rule: "on" | "off"): string | null {
  const text = `scenario ${scenario.id}
    seed ${seed}
    set reads lease
    rule lease-bounds-drift ${rule}
    at 0s drift n1 0.7
    at 0s drift n2 1.3
    at 0s drift n3 1.3
    at 300ms fire n1 electionTimeout
    at 2s partition n1 c1 | n2 n3 c2`;
  return violatedInvariant(
    new Run(scenario, parseScript(text, scriptSchemaOf(scenario))),
    12 * SECOND,
  );
}

test("lease-bounds-drift off: a slow leader's lease outlives its followers' promise", () => {
  const seeds = Array.from({ length: 40 }, (_, i) => i + 1);
  const found = seeds.filter((seed) => slowLeader(seed, "off") === "linearizable");
  console.log(`lease-bounds-drift off: ${found.length} of 40 seeds read stale`);
  expect(found.length).toBeGreaterThan(4);
  for (const seed of seeds) expect(slowLeader(seed, "on"), `seed ${seed}`).toBe(null);
});
