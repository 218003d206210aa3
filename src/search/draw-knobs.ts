import { isCrowd } from "../kernel/crowd.ts";
import type { Script } from "../kernel/intervention.ts";
import type { Scenario } from "../kernel/scenario.ts";
import { canWork, startingSettings } from "../kernel/settings.ts";
import { scenarioAt } from "../kernel/variant.ts";
import type { Dice } from "./dice.ts";

/**
 * Random knobs for the start of a run, those that are turned before the start too. The given ones stay. What cannot work is left out, and so
 * are crowds and costly values, unless given: such a run takes seconds.
 */
export function drawKnobs(
  scenario: Scenario,
  { knobs: given, rules }: Pick<Script, "knobs" | "rules">,
  dice: Dice,
): Script["knobs"] {
  const knobs: Record<string, string> = { ...given };
  const crowdGiven = isCrowd(scenarioAt(scenario, given).nodes);
  for (const { id, values, excludeFromSearch } of scenario.knobs) {
    if (excludeFromSearch) continue;
    const changed = dice.chance(0.75);
    const { value, costly } = dice.pick(values);
    if (!changed || costly || Object.hasOwn(knobs, id) || value === values[0]!.value) continue;
    const settings = startingSettings(scenario, { rules, knobs: { ...knobs, [id]: value } });
    const crowd = isCrowd(scenarioAt(scenario, settings.knobs).nodes) && !crowdGiven;
    if (!crowd && canWork(scenario, settings)) knobs[id] = value;
  }
  return knobs;
}
