/** After any partition there is one chain again, by the rule of the longest one; and how likely it is that a promise of chance fails. */
import { expect, test } from "vitest";
import { SECOND, type Settings } from "#sdk";
import { emptyScript, type TimedIntervention } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { startingSettings } from "../../sim/settings.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { ONCE_IN, riskIn } from "../../protocols/nakamoto/lesson.ts";
import { deepestFork } from "../../protocols/nakamoto/testing/forks.ts";
import { scenario } from "./scenario.ts";

test("as the lesson opens, an attack succeeds less than once in 10,000, forks counted against the honest", () => {
  const risk = riskIn(startingSettings(scenario));
  console.info(`k = 10, q = 10 %: at most ${risk.toExponential(2)} an attack`);
  expect(risk * ONCE_IN).toBeLessThan(1);
});

/** Everybody on one side or the other, from 2 s to 7 s. */
function partitionOf(seed: number): TimedIntervention[] {
  const ids = scenario.nodes.map(({ id }) => id);
  const groups = [0, 1].map((side) => ids.filter((_, i) => ((seed >> (i % 7)) & 1) === side));
  return [
    { at: 2 * SECOND, what: { type: "partition", groups } },
    { at: 7 * SECOND, what: { type: "heal", link: null } },
  ];
}

/** Without an attacker. */
function partitioned(seed: number, rules: Settings["rules"] = {}): Run {
  const parameters = { share: "0%" };
  return new Run(scenario, {
    ...emptyScript(scenario.id, seed),
    parameters,
    rules,
    steps: partitionOf(seed),
  });
}

test("after every partition in two there is one chain again", () => {
  for (let seed = 1; seed < 127; seed += 3) {
    const run = partitioned(seed);
    expect(violatedInvariant(run, 17 * SECOND), `seed ${seed}`).toBe(null);
    expect(deepestFork(run.world), `seed ${seed}`).toBeLessThanOrEqual(4);
  }
});

test("longest-chain off, there is not", () => {
  const run = partitioned(46, { "longest-chain": false });
  run.seek(17 * SECOND);
  expect(deepestFork(run.world)).toBeGreaterThan(10);
});
