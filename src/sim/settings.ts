import type { Intervention } from "./intervention.ts";
import type { ParameterRange } from "./parameter-range.ts";

/**
 * The settings that the user can change: parameters (choices and numbers) and rules (switches for parts of the
 * protocol). The protocol is correct when all rules are on.
 */
export interface Settings {
  readonly parameters: Readonly<Record<string, string>>;
  readonly rules: Readonly<Record<string, boolean>>;
}

/** A choice or number that the user can set. Values are strings, as written in scripts. */
export interface Parameter {
  readonly id: string;
  readonly label: string;
  /** One sentence that explains the parameter's effect. */
  readonly help: string;
  /** The listed values, which are always allowed. The first is the default. */
  readonly values: readonly ParameterValue[];
  /** For a numeric parameter, the numbers that are allowed in addition to `values`. Read them with `numberOf`. */
  readonly range?: ParameterRange;
  /**
   * If set, the parameter can be changed only before a run starts, because it determines the scenario's structure, such
   * as the number of nodes (see `variant.ts`).
   */
  readonly atStart?: true;
  /**
   * If set, the parameter holds the learner's answer to a question about the current run, and starting a new run resets
   * it.
   */
  readonly answer?: true;
  /** If set, the automated search for counterexamples never changes this parameter. */
  readonly excludeFromSearch?: true;
}

export interface ParameterValue {
  readonly value: string;
  readonly label: string;
  readonly help?: string;
  /**
   * Marks a value that makes runs take seconds to simulate, such as a large cluster size. The automated search for
   * counterexamples never picks it, and tests use shorter runs for it.
   */
  readonly costly?: true;
}

/**
 * A part of the protocol that the user can turn off to see what breaks. The protocol's statechart guards check whether
 * it is on.
 */
export interface Rule {
  readonly id: string;
  readonly label: string;
  /** The rule's purpose in words that a child can understand. `expert` has the technical version. */
  readonly eli5: string;
  readonly expert: string;
  /** The citation for the rule. */
  readonly source: string;
  /** Describes real systems that follow or once lacked this rule, and what happened as a result. Includes sources. */
  readonly realWorld?: string;
}

/** An intervention that sets a parameter or toggles a rule. */
export type SettingChange = Extract<Intervention, { readonly type: "set" | "rule" }>;

/** Returns whether a rule is on. Rules are on by default. */
export function ruleOn({ rules }: Pick<Settings, "rules">, rule: string): boolean {
  return rules[rule] !== false;
}

/** Returns a copy of the settings with the change applied. */
export function applySetting(settings: Settings, change: SettingChange): Settings {
  return change.type === "set"
    ? { ...settings, parameters: { ...settings.parameters, [change.parameter]: change.value } }
    : { ...settings, rules: { ...settings.rules, [change.rule]: change.on } };
}

/**
 * Returns a run's initial settings. Unless `given` overrides them, parameters have their first value and rules are on.
 */
export function startingSettings(
  {
    parameters,
    rules,
  }: { readonly parameters: readonly Parameter[]; readonly rules: readonly Rule[] },
  given: Partial<Settings> = {},
): Settings {
  return {
    parameters: {
      ...Object.fromEntries(
        parameters.map((parameter) => [parameter.id, parameter.values[0]?.value ?? ""]),
      ),
      ...given.parameters,
    },
    rules: { ...Object.fromEntries(rules.map((rule) => [rule.id, true])), ...given.rules },
  };
}

/** Returns whether the scenario accepts these settings. */
export function areSettingsValid(
  scenario: { validateSettings?(settings: Settings): string | null },
  settings: Settings,
): boolean {
  return (scenario.validateSettings?.(settings) ?? null) === null;
}
