/** Helpers for lesson tests that use random faults. */
import { emptyScript, type TimedIntervention } from "../intervention.ts";
import { randomFaults } from "../random-faults.ts";
import { Run } from "../run.ts";
import type { Scenario } from "../scenario.ts";
import type { Settings } from "../settings.ts";
import { SECOND, type Micros } from "../time.ts";
import { scenarioAt } from "../variant.ts";

/** How long random faults are injected, in simulated µs. */
export const FAULT_DURATION: Micros = 30 * SECOND;

/** Creates a run with the given settings and this seed's random faults. */
export function runWithFaults<S extends Scenario>(
  scenario: S,
  seed: number,
  { parameters = {}, rules = {} }: Partial<Settings> = {},
): Run<S> {
  const steps = randomFaults(scenarioAt(scenario, parameters, seed), seed, FAULT_DURATION);
  return new Run(scenario, { ...emptyScript(scenario.id, seed), parameters, rules, steps });
}

/**
 * Converts cuts and partitions to TCP stalls, in which messages wait instead of being lost. About a third of the stalls
 * get a short timeout, so that timeouts are tested too.
 */
export function overTcp(steps: readonly TimedIntervention[]): TimedIntervention[] {
  return steps.map(({ at, what }, i) => {
    if (what.type !== "cut" && what.type !== "partition") return { at, what };
    return { at, what: { ...what, type: "stall", ...(i % 3 === 0 && { timeout: 2 * SECOND }) } };
  });
}

/** Plays a run to `until` and returns the ID of the first violated invariant, or null. @throws Error if a node throws. */
export function violatedInvariant(run: Run, until: Micros): string | null {
  while (run.time < until) {
    const breakReason = run.advance(until);
    if (!breakReason) continue;
    const event = run.event(breakReason.event);
    if (event?.type === "verdict") return event.data.monitor;
    if (event?.type === "error") throw new Error(`seed ${run.script.seed}: ${event.data.error}`);
  }
  return null;
}
