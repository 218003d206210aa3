/** Loaders for all scenarios, because a scene's script can use another lesson's scenario. */
import type { LessonScenario } from "#sdk";
import { scenarioOf } from "../../sim/script.ts";

const found = import.meta.glob<LessonScenario>("../*/scenario.ts", { import: "scenario" });

/** Loads the scenario that a script names. Throws if there is no such lesson. */
export async function scenarioNamedIn(script: string): Promise<LessonScenario> {
  const id = scenarioOf(script);
  const load = found[`../${id}/scenario.ts`];
  if (!load) throw new Error(`there is no lesson “${id}”`);
  return await load();
}
