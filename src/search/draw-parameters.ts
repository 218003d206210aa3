import { isLargeCluster } from "../sim/large-cluster.ts";
import type { Script } from "../sim/intervention.ts";
import type { Scenario } from "../sim/scenario.ts";
import { areSettingsValid, startingSettings } from "../sim/settings.ts";
import { scenarioAt } from "../sim/variant.ts";
import type { Rng } from "./rng.ts";

/**
 * Picks random initial parameter values, including start-only ones, and keeps the values that the script sets. Skips
 * invalid combinations. Also skips large clusters and costly values unless the script sets them, because those runs
 * take seconds.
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
