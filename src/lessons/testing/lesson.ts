/** All that is tested of every lesson. A lesson’s own `lesson.test.ts` calls it, so one lesson can be tested alone. */
import { describe } from "vitest";
import type { LessonScenario } from "#sdk";
import { IS_SLOW_TIER } from "../../../tools/vite/test-tiers.ts";
import { testConformance } from "./conformance.ts";
import { testRecords } from "./records.ts";
import { testReference } from "./reference.ts";
import { testRuns } from "./runs.ts";
import { testRules, testSeeds, type FaultOptions } from "./seeds.ts";
import { testScenes } from "./scenes.ts";

/** @param trouble what is particular to its random faults. */
export function testLesson(scenario: LessonScenario, faults?: FaultOptions): void {
  describe("is whole", () => {
    testConformance(scenario);
  });
  describe("survives its faults", () => {
    testSeeds(scenario, faults);
  });
  // The remaining tests have only one size, so the slow tier doesn't repeat them.
  if (IS_SLOW_TIER) return;
  describe("needs its rules", () => {
    testRules(scenario);
    testRecords(scenario);
  });
  describe("teaches", () => {
    testScenes(scenario);
    testReference(scenario);
    testRuns(scenario);
  });
}
