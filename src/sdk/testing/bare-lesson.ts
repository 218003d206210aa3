import { bareScenario } from "../../sim/testing/bare.ts";
import type { LessonScenario } from "../lesson-scenario.ts";

/** Returns a lesson's scenario for tests: the given fields, default links, and nothing else. */
export function bareLesson(
  given: Pick<LessonScenario, "id" | "nodes" | "renderers"> & Partial<LessonScenario>,
): LessonScenario {
  return { ...bareScenario(given), layout: {}, legend: [], presets: [], pace: 1, ...given };
}
