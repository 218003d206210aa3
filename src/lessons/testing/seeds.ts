/**
 * Tests that when all of a protocol's rules are on, random faults violate no invariant and the system recovers. The
 * environment variable NETSPLIT_SEEDS sets the number of seeds.
 *
 * Also tests each rule's counterexample. It must violate an invariant when the rule is off, and no invariant when the
 * rule is on.
 */
import { describe, expect, test } from "vitest";
import type { LessonScenario, Micros, Settings } from "#sdk";
import { seedCount } from "../../../tools/vite/test-tiers.ts";
import { emptyScript, type Script, type TimedIntervention } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { violatedInvariant, overTcp, FAULT_DURATION } from "../../sim/testing/faulty-run.ts";
import { scenarioAt } from "../../sim/variant.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { causesOf } from "../../search/causes.ts";
import { reproduceAgain } from "../../search/counterexample.ts";

const SEEDS = seedCount(200);
const STALLED_SEEDS = Math.ceil(SEEDS / 10);

/** Lesson-specific options for the random fault tests. */
export interface FaultOptions {
  /** How long faults are injected, in simulated µs. Defaults to 30 s. */
  readonly lasts?: Micros;
  /**
   * Returns the parameter values to use with a seed, so that different seeds can test different values. If omitted,
   * every seed uses the lesson's default settings.
   */
  settings?(seed: number): Settings["parameters"];
  /** Returns interventions to apply in addition to the random faults. */
  interventions?(seed: number): readonly TimedIntervention[];
  /**
   * The time at which clients stop sending requests. Set it if the system can't converge while requests keep arriving.
   */
  readonly quietFrom?: Micros;
  /** Makes assertions about the run after the recovery period. */
  recovered?(run: Run, seed: number): void;
}

export function testSeeds(scenario: LessonScenario, faults: FaultOptions = {}): void {
  const { lasts = FAULT_DURATION, quietFrom } = faults;

  const scriptOf = (seed: number): Script => {
    const parameters = faults.settings?.(seed) ?? {};
    const steps = [
      ...randomFaults(scenarioAt(scenario, parameters, seed), seed, lasts),
      ...(faults.interventions?.(seed) ?? []),
    ];
    if (quietFrom !== undefined)
      steps.push({ at: quietFrom, what: { type: "set", parameter: "workload", value: "off" } });
    steps.sort((a, b) => a.at - b.at);
    return { ...emptyScript(scenario.id, seed), parameters, steps };
  };

  test(`${SEEDS} seeds of random faults violate no invariant, and the system recovers`, () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const run = new Run(scenario, scriptOf(seed));
      expect(violatedInvariant(run, lasts + scenario.recovery), `seed ${seed}`).toBe(null);
      faults.recovered?.(run, seed);
    }
  });

  // The next test applies only to lessons whose links can stall.
  if (!scenario.faults.stall) return;
  test(`${STALLED_SEEDS} seeds with TCP stalls instead of cuts violate no invariant, and the system recovers`, () => {
    for (let seed = 1; seed <= STALLED_SEEDS; seed++) {
      const script = scriptOf(seed);
      const run = new Run(scenario, { ...script, steps: overTcp(script.steps) });
      expect(violatedInvariant(run, lasts), `seed ${seed}`).toBe(null);
      // Measure the recovery period from the last retransmission, which can come after the link heals.
      const ends = Math.max(lasts, ...[...run.world.connections.values()].map(({ time }) => time));
      expect(violatedInvariant(run, ends + scenario.recovery), `seed ${seed}`).toBe(null);
      faults.recovered?.(run, seed);
    }
  });
}

/**
 * Tests that every protocol rule is necessary. The rule's counterexample must violate an invariant when the rule is
 * off, and no invariant when it is on.
 */
export function testRules(scenario: LessonScenario): void {
  const { counterexamples = [] } = scenario;

  test("every rule has a counterexample", () => {
    expect(counterexamples.map(({ off }) => off)).toEqual(
      expect.arrayContaining(scenario.rules.map(({ id }) => id)),
    );
  });

  test.each(counterexamples)(
    "$off: the counterexample violates $breaks",
    ({ off, breaks, script }) => {
      const text = script.join("\n");
      expect(
        `hash ${reproduceAgain(scenario, text, breaks)?.hash()}`,
        "If the behavior changed on purpose, run: npm run counterexamples -- --budget 0s",
      ).toBe(script.at(-1));
      const { steps, rules } = parseScript(text, scriptSchemaOf(scenario));
      expect(steps.length).toBeLessThanOrEqual(12);
      expect(rules).toEqual(scenario.rules.some(({ id }) => id === off) ? { [off]: false } : {});
    },
  );

  const ofRules = counterexamples.filter(({ off }) => scenario.rules.some(({ id }) => id === off));
  describe.each(ofRules.map((ofRule) => [ofRule.off, ofRule] as const))(
    "%s",
    (rule, { breaks, script }) => {
      test("the explanation lists the rule as the first cause", () => {
        const reproduced = parseScript(script.join("\n"), scriptSchemaOf(scenario));
        const [first] = causesOf(scenario, { ...reproduced, until: reproduced.until! }, breaks);
        expect(first?.suspect).toEqual({ type: "rule", rule });
      });

      test("with the rule on, the same run violates no invariant", () => {
        const lines = script.filter((line) => line !== `rule ${rule} off`);
        const safe = parseScript(lines.join("\n"), scriptSchemaOf(scenario));
        expect(violatedInvariant(new Run(scenario, safe), safe.until!)).toBe(null);
      });
    },
  );
}
