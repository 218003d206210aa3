import { bareScenario } from "../../sim/testing/bare.ts";
import type { LessonScenario } from "../lesson-scenario.ts";

/** Builds a minimal lesson scenario for tests from the given fields, with default network links. */
export function bareLesson(
  given: Pick<LessonScenario, "id" | "nodes" | "renderers"> & Partial<LessonScenario>,
): LessonScenario {
  return { ...bareScenario(given), layout: {}, legend: [], presets: [], pace: 1, ...given };
}
