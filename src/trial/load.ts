/** Fetches the code of the lesson whose machine is tried. */
import type { NodeId } from "../kernel/behavior.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { Settings } from "../kernel/settings.ts";
import { scenarioAt } from "../kernel/variant.ts";
import { examplesOf } from "./examples.ts";
import { MachinePlayground } from "./trial.ts";

const found = import.meta.glob<LessonScenario>("/src/scenarios/*/scenario.ts", {
  import: "scenario",
});

/** A node of a lesson, ready to be tried under these settings. @throws Error when there is no such lesson or node */
export async function nodeAlone(
  lesson: string,
  id: NodeId,
  settings: Settings,
): Promise<MachinePlayground> {
  const load = found[`/src/scenarios/${lesson}/scenario.ts`];
  if (!load) throw new Error(`There is no lesson “${lesson}”.`);
  const scenario = scenarioAt(await load(), settings.parameters);
  const node = scenario.nodes.find((candidate) => candidate.id === id);
  if (!node) throw new Error(`There is no node “${id}”.`);
  return new MachinePlayground(scenario, node, settings, examplesOf(scenario, settings));
}
