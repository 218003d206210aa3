/**
 * Random trouble, seed by seed: with all rules on no promise is broken, and the system recovers. And each rule's recorded bad run:
 * with the rule off it breaks its promise, with the rule on the same run breaks none. NETSPLIT_SEEDS changes the number of seeds.
 */
import { describe, expect, test } from "vitest";
import type { LessonScenario, Micros, Settings } from "#sdk";
import { seedCount } from "../../../tools/vite/test-tiers.ts";
import { emptyScript, type Script, type TimedIntervention } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { brokenInvariant, overTcp, FAULT_DURATION } from "../../sim/testing/faulty-run.ts";
import { scenarioAt } from "../../sim/variant.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { causesOf } from "../../search/causes.ts";
import { reproduceAgain } from "../../search/counterexample.ts";

const SEEDS = seedCount(200);
const STALLED_SEEDS = Math.ceil(SEEDS / 10);

/** What is particular to a lesson's random trouble. */
export interface FaultOptions {
  /** How long it lasts, in simulated µs; 30 s by default. */
  readonly lasts?: Micros;
  /** Another setting for each seed, so that each knob is tried at each of its values; the lesson's own by default. */
  settings?(seed: number): Settings["parameters"];
  /** What hands do beside the faults. */
  hands?(seed: number): readonly TimedIntervention[];
  /** When the clients stop asking, if they must for the system to come to rest. */
  readonly quietFrom?: Micros;
  /** What must be so once the time to recover has passed. */
  recovered?(run: Run, seed: number): void;
}

export function testSeeds(scenario: LessonScenario, faults: FaultOptions = {}): void {
  const { lasts = FAULT_DURATION, quietFrom } = faults;

  const scriptOf = (seed: number): Script => {
    const parameters = faults.settings?.(seed) ?? {};
    const steps = [
      ...randomFaults(scenarioAt(scenario, parameters, seed), seed, lasts),
      ...(faults.hands?.(seed) ?? []),
    ];
    if (quietFrom !== undefined)
      steps.push({ at: quietFrom, what: { type: "set", parameter: "workload", value: "off" } });
    steps.sort((a, b) => a.at - b.at);
    return { ...emptyScript(scenario.id, seed), parameters, steps };
  };

  test(`${SEEDS} seeds of random faults break no promise, and the system recovers`, () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const run = new Run(scenario, scriptOf(seed));
      expect(brokenInvariant(run, lasts + scenario.recovery), `seed ${seed}`).toBe(null);
      faults.recovered?.(run, seed);
    }
  });

  // The next test applies only to lessons whose links can stall.
  if (!scenario.faults.stall) return;
  test(`nor do ${STALLED_SEEDS} seeds over TCP, where cuts are stalls`, () => {
    for (let seed = 1; seed <= STALLED_SEEDS; seed++) {
      const script = scriptOf(seed);
      const run = new Run(scenario, { ...script, steps: overTcp(script.steps) });
      expect(brokenInvariant(run, lasts), `seed ${seed}`).toBe(null);
      // The trouble ends with the last retransmission, not with the heal.
      const ends = Math.max(lasts, ...[...run.world.connections.values()].map(({ time }) => time));
      expect(brokenInvariant(run, ends + scenario.recovery), `seed ${seed}`).toBe(null);
      faults.recovered?.(run, seed);
    }
  });
}

/** Every rule matters: its recorded run breaks a promise without it, and none with it. */
export function testRules(scenario: LessonScenario): void {
  const { counterexamples = [] } = scenario;

  test("for each rule there is a bad run without it", () => {
    expect(counterexamples.map(({ off }) => off)).toEqual(
      expect.arrayContaining(scenario.rules.map(({ id }) => id)),
    );
  });

  test.each(counterexamples)("$off: its recorded run breaks $breaks", ({ off, breaks, script }) => {
    const text = script.join("\n");
    expect(`hash ${reproduceAgain(scenario, text, breaks)?.hash()}`).toBe(script.at(-1));
    const { steps, rules } = parseScript(text, scriptSchemaOf(scenario));
    expect(steps.length).toBeLessThanOrEqual(12);
    expect(rules).toEqual(scenario.rules.some(({ id }) => id === off) ? { [off]: false } : {});
  });

  const ofRules = counterexamples.filter(({ off }) => scenario.rules.some(({ id }) => id === off));
  describe.each(ofRules.map((ofRule) => [ofRule.off, ofRule] as const))(
    "%s",
    (rule, { breaks, script }) => {
      test("asked why, the page names the rule first", () => {
        const reproduced = parseScript(script.join("\n"), scriptSchemaOf(scenario));
        const [first] = causesOf(scenario, { ...reproduced, until: reproduced.until! }, breaks);
        expect(first?.suspect).toEqual({ type: "rule", rule });
      });

      test("on: the same run breaks no promise", () => {
        const lines = script.filter((line) => line !== `rule ${rule} off`);
        const safe = parseScript(lines.join("\n"), scriptSchemaOf(scenario));
        expect(brokenInvariant(new Run(scenario, safe), safe.until!)).toBe(null);
      });
    },
  );
}
