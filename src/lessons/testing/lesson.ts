/**
 * The standard test suite for a lesson. Each lesson's `lesson.test.ts` calls it, so that lessons can be tested
 * separately.
 */
import { describe } from "vitest";
import type { LessonScenario } from "#sdk";
import { IS_SLOW_TIER, sweep } from "../../../tools/vite/test-tiers.ts";
import { lessons } from "../catalog/lessons.ts";
import { testConformance } from "./conformance.ts";
import { testHostileFaults } from "./hostile.ts";
import { testOutages } from "./outage.ts";
import { testParameterRanges } from "./parameters.ts";
import { testRecords } from "./records.ts";
import { testReference } from "./reference.ts";
import { testRuns } from "./runs.ts";
import { testRules, testSeeds, type FaultOptions } from "./seeds.ts";
import { testSameDesign } from "./same-design.ts";
import { testScenes } from "./scenes.ts";

/** @param faults - Lesson-specific options for the random fault tests. */
export function testLesson(scenario: LessonScenario, faults?: FaultOptions): void {
  describe("conformance", () => {
    testConformance(scenario);
  });
  describe("random faults", () => {
    testSeeds(scenario, faults);
  });
  // In the slow tier, the hostile faults are a sweep, so a partial run tests only some lessons.
  if (IS_SLOW_TIER && !sweep(lessons.map(({ id }) => id).toSorted()).includes(scenario.id)) return;
  describe("hostile faults", () => {
    testHostileFaults(scenario);
  });
  // The remaining tests are the same in the fast and slow test tiers, so only the fast tier runs them.
  if (IS_SLOW_TIER) return;
  describe("metrics", () => {
    testOutages(scenario);
  });
  describe("parameters", () => {
    testParameterRanges(scenario);
  });
  describe("rules", () => {
    testRules(scenario);
    testRecords(scenario);
  });
  describe("lesson content", () => {
    testScenes(scenario);
    testReference(scenario);
    testRuns(scenario);
    testSameDesign(scenario);
  });
}
