/** Runs under random trouble, for the tests of lessons. */
import { emptyScript, type TimedIntervention } from "../intervention.ts";
import { randomFaults } from "../random-faults.ts";
import { Run } from "../run.ts";
import type { Scenario } from "../scenario.ts";
import type { Settings } from "../settings.ts";
import { SECOND, type Micros } from "../time.ts";
import { scenarioAt } from "../variant.ts";

/** How long trouble lasts. */
export const FAULT_DURATION: Micros = 30 * SECOND;

/** A run of the scenario with this seed's trouble, under such settings. */
export function runWithFaults<S extends Scenario>(
  scenario: S,
  seed: number,
  { parameters = {}, rules = {} }: Partial<Settings> = {},
): Run<S> {
  const steps = randomFaults(scenarioAt(scenario, parameters, seed), seed, FAULT_DURATION);
  return new Run(scenario, { ...emptyScript(scenario.id, seed), parameters, rules, steps });
}

/** The same trouble over TCP: stalls in the place of cuts and partitions, every third of them with a short timeout. */
export function overTcp(steps: readonly TimedIntervention[]): TimedIntervention[] {
  return steps.map(({ at, what }, i) => {
    if (what.type !== "cut" && what.type !== "partition") return { at, what };
    return { at, what: { ...what, type: "stall", ...(i % 3 === 0 && { timeout: 2 * SECOND }) } };
  });
}

/** The first promise that a run breaks before a time, by name; null when none. @throws when a node's program failed. */
export function brokenInvariant(run: Run, until: Micros): string | null {
  while (run.time < until) {
    const breakReason = run.advance(until);
    if (!breakReason) continue;
    const event = run.event(breakReason.event);
    if (event?.type === "verdict") return event.data.monitor;
    if (event?.type === "error") throw new Error(`seed ${run.script.seed}: ${event.data.error}`);
  }
  return null;
}
