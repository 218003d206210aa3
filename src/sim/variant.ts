/**
 * Some knobs are turned before a run starts, because they decide what it consists of: how many servers there are, what
 * stands on their disks. Everything that speaks of one run speaks of its scenario under those choices.
 */
import type { Scenario } from "./scenario.ts";

/** The choices at the start, by the knobs' ids. */
export type Choices = Readonly<Record<string, string>>;

/** A scenario and its cached variants, so that the same choices give the same object. */
interface Family<S extends Scenario> {
  readonly origin: S;
  readonly variants: Map<string, S>;
}

/** The family of every scenario and variant that `scenarioAt` has seen. */
const families = new WeakMap<Scenario, Family<Scenario>>();

/** The value of every knob that is turned before the start; those not given stand at their first value. */
export function choicesAt(scenario: Scenario, parameters: Choices): Choices {
  return Object.fromEntries(
    scenario.parameters
      .filter((parameter) => parameter.atStart)
      .map((parameter) => [
        parameter.id,
        parameters[parameter.id] ?? parameter.values[0]?.value ?? "",
      ]),
  );
}

/** A search tries thousands of seeds: of a scenario that is dealt by them, no more variants than this are kept. */
const KEPT = 500;

/**
 * The scenario as it stands under these settings at the start. One without such knobs is itself; a variant may be given
 * too, and stands for the scenario that it was made from. `seed` is ignored unless the scenario sets `variantUsesSeed`.
 */
export function scenarioAt<S extends Scenario>(scenario: S, parameters: Choices, seed = 1): S {
  const family = familyOf(scenario);
  const { origin, variants } = family;
  if (!origin.variant) return origin;
  const choices = choicesAt(origin, parameters);
  const variantSeed = origin.variantUsesSeed ? seed : 1;
  const key = JSON.stringify([choices, variantSeed]);
  let variant = variants.get(key);
  if (!variant) {
    if (variants.size >= KEPT) variants.clear();
    variants.set(key, (variant = { ...origin, ...origin.variant(choices, variantSeed) }));
    families.set(variant, family);
  }
  return variant;
}

function familyOf<S extends Scenario>(scenario: S): Family<S> {
  // All members of a family have the same type, which the type of a WeakMap can't express.
  let family = families.get(scenario) as Family<S> | undefined;
  if (!family) families.set(scenario, (family = { origin: scenario, variants: new Map() }));
  return family;
}
