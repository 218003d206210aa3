/** The scenario loaders. Each scenario is a separate chunk, loaded when its lesson opens. */
import { SANDBOX } from "../sandbox/design/design.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";

const found = import.meta.glob<LessonScenario>("/src/lessons/*/scenario.ts", {
  import: "scenario",
});

const byId = new Map(Object.entries(found).map(([path, load]) => [path.split("/").at(-2)!, load]));

/** The IDs of the lessons' scenarios. */
export const scenarioIds: readonly string[] = [...byId.keys()];

/** Loads a scenario. Returns null if the ID is unknown. */
export async function loadScenario(id: string): Promise<LessonScenario | null> {
  if (id === SANDBOX) return (await import("../sandbox/scenario.ts")).scenario;
  return (await byId.get(id)?.()) ?? null;
}
