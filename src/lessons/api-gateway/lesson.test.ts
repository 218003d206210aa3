import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { testLesson } from "../testing/lesson.ts";
import { gateways } from "../../protocols/api-gateway/gateway.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  lasts: 12 * SECOND,
  settings: (seed) => ({
    limiter: ["bucket", "window", "log"][seed % 3]!,
    limit: ["3", "20", "100"][Math.floor(seed / 3) % 3]!,
    bot: seed <= 9 ? "250" : seed % 11 === 0 ? "0" : "2",
    canary: ["0%", "10%", "50%", "100%"][seed % 4]!,
    release: ["buggy", "healthy"][(seed >> 2) % 2]!,
    gateways: ["1", "2"][(seed >> 3) % 2]!,
  }),
  // One second of a flood uses up any limit.
  interventions: (seed) =>
    seed <= 9 ? [{ at: SECOND, what: { type: "set", parameter: "bot", value: "2" } }] : [],
});

test("after random faults, a buggy canary is rolled back", () => {
  const parameters = { canary: "50%", limit: "100" };
  for (let seed = 1; seed <= 10; seed++) {
    const steps = randomFaults(scenario, seed, 35 * SECOND);
    const run = new Run(scenario, { ...emptyScript(scenario.id, seed), parameters, steps });
    expect(violatedInvariant(run, 100 * SECOND), `seed ${seed}`).toBe(null);
    expect(gateways.getContext(gateways.one(run.world))!.weight, `seed ${seed}`).toBe(0);
  }
});
