/** A lesson's scenes may play in another lesson's laboratory: each script names its scenario. */
import type { LessonScenario } from "#sdk";
import { scenarioOf } from "../../sim/script.ts";

const found = import.meta.glob<LessonScenario>("../*/scenario.ts", { import: "scenario" });

/** Fetches the scenario that a script names. */
export async function scenarioNamedIn(script: string): Promise<LessonScenario> {
  const id = scenarioOf(script);
  const load = found[`../${id}/scenario.ts`];
  if (!load) throw new Error(`there is no lesson “${id}”`);
  return await load();
}
