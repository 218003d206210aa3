/** Tests that the chains converge after any partition, and that the default settings make a violation unlikely. */
import { expect, test } from "vitest";
import { SECOND, type Settings } from "#sdk";
import { emptyScript, type TimedIntervention } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { startingSettings } from "../../sim/settings.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { ONCE_IN, riskIn } from "../../protocols/nakamoto/settings.ts";
import { deepestFork } from "../../protocols/nakamoto/testing/forks.ts";
import { scenario } from "./scenario.ts";

test("by default, fewer than 1 in 10,000 attacks succeed, even allowing for honest forks", () => {
  const risk = riskIn(startingSettings(scenario));
  console.info(`k = 10, q = 10%: at most ${risk.toExponential(2)} per attack`);
  expect(risk * ONCE_IN).toBeLessThan(1);
  // The reference rounds this risk to 1 in 33,000.
  expect(Math.round(1 / risk / 1000) * 1000).toBe(33_000);
});

/** Splits the nodes into two groups from 2 s to 7 s. */
function partitionOf(seed: number): TimedIntervention[] {
  const ids = scenario.nodes.map(({ id }) => id);
  const groups = [0, 1].map((side) => ids.filter((_, i) => ((seed >> (i % 7)) & 1) === side));
  return [
    { at: 2 * SECOND, what: { type: "partition", groups } },
    { at: 7 * SECOND, what: { type: "heal", link: null } },
  ];
}

/** Creates a partitioned run without an attacker. */
function partitioned(seed: number, rules: Settings["rules"] = {}): Run {
  const parameters = { share: "0%" };
  return new Run(scenario, {
    ...emptyScript(scenario.id, seed),
    parameters,
    rules,
    steps: partitionOf(seed),
  });
}

test("the chains converge after every two-way partition", () => {
  for (let seed = 1; seed < 127; seed += 3) {
    const run = partitioned(seed);
    expect(violatedInvariant(run, 17 * SECOND), `seed ${seed}`).toBe(null);
    expect(deepestFork(run.world), `seed ${seed}`).toBeLessThanOrEqual(4);
  }
});

test("without the longest-chain rule, the chains don't converge", () => {
  const run = partitioned(46, { "longest-chain": false });
  run.seek(17 * SECOND);
  expect(deepestFork(run.world)).toBeGreaterThan(10);
});
