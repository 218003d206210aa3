import { isLargeCluster } from "../sim/large-cluster.ts";
import type { Script } from "../sim/intervention.ts";
import type { Scenario } from "../sim/scenario.ts";
import { areSettingsValid, startingSettings } from "../sim/settings.ts";
import { scenarioAt } from "../sim/variant.ts";
import type { Rng } from "./rng.ts";

/**
 * Picks a random, valid combination of initial parameter values for a run. Values that the script already sets are
 * kept. It never picks a large cluster or a value marked `costly`, because those runs take seconds.
 */
export function drawParameters(
  scenario: Scenario,
  { parameters: given, rules }: Pick<Script, "parameters" | "rules">,
  rng: Rng,
): Script["parameters"] {
  const parameters: Record<string, string> = { ...given };
  const startsLarge = isLargeCluster(scenarioAt(scenario, given).nodes);
  for (const { id, values, excludeFromSearch } of scenario.parameters) {
    if (excludeFromSearch) continue;
    const changed = rng.chance(0.75);
    const { value, costly } = rng.pick(values);
    if (!changed || costly || Object.hasOwn(parameters, id) || value === values[0]!.value) continue;
    const settings = startingSettings(scenario, {
      rules,
      parameters: { ...parameters, [id]: value },
    });
    const becomesLarge =
      isLargeCluster(scenarioAt(scenario, settings.parameters).nodes) && !startsLarge;
    if (!becomesLarge && areSettingsValid(scenario, settings)) parameters[id] = value;
  }
  return parameters;
}
