import { isLargeCluster } from "../kernel/crowd.ts";
import type { Script } from "../kernel/intervention.ts";
import type { Scenario } from "../kernel/scenario.ts";
import { canWork, startingSettings } from "../kernel/settings.ts";
import { scenarioAt } from "../kernel/variant.ts";
import type { Rng } from "./dice.ts";

/**
 * Random knobs for the start of a run, those that are turned before the start too. The given ones stay. What cannot work is left out, and so
 * are crowds and costly values, unless given: such a run takes seconds.
 */
export function drawParameters(
  scenario: Scenario,
  { parameters: given, rules }: Pick<Script, "parameters" | "rules">,
  rng: Rng,
): Script["parameters"] {
  const parameters: Record<string, string> = { ...given };
  const crowdGiven = isLargeCluster(scenarioAt(scenario, given).nodes);
  for (const { id, values, excludeFromSearch } of scenario.parameters) {
    if (excludeFromSearch) continue;
    const changed = rng.chance(0.75);
    const { value, costly } = rng.pick(values);
    if (!changed || costly || Object.hasOwn(parameters, id) || value === values[0]!.value) continue;
    const settings = startingSettings(scenario, {
      rules,
      parameters: { ...parameters, [id]: value },
    });
    const crowd = isLargeCluster(scenarioAt(scenario, settings.parameters).nodes) && !crowdGiven;
    if (!crowd && canWork(scenario, settings)) parameters[id] = value;
  }
  return parameters;
}
