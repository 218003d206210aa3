/** Lazy loaders for every lesson's scenario. */
import type { NodeId } from "../../sim/behavior.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import type { Settings } from "../../sim/settings.ts";
import { scenarioAt } from "../../sim/variant.ts";
import { examplesOf } from "./examples.ts";
import { MachinePlayground } from "./playground.ts";

const found = import.meta.glob<LessonScenario>("/src/lessons/*/scenario.ts", {
  import: "scenario",
});

/** Loads a lesson and creates a playground for one of its nodes. @throws Error if the lesson or node doesn't exist. */
export async function loadPlayground(
  lesson: string,
  id: NodeId,
  settings: Settings,
): Promise<MachinePlayground> {
  const load = found[`/src/lessons/${lesson}/scenario.ts`];
  if (!load) throw new Error(`There is no lesson “${lesson}”.`);
  const scenario = scenarioAt(await load(), settings.parameters);
  const node = scenario.nodes.find((candidate) => candidate.id === id);
  if (!node) throw new Error(`There is no node “${id}”.`);
  return new MachinePlayground(scenario, node, settings, examplesOf(scenario, settings));
}
