import type { Intervention } from "./intervention.ts";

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
  /** The allowed values. The first is the default. */
  readonly values: readonly ParameterValue[];
  /** The parameter can be set only before a run starts, because the scenario's `variant` depends on it. */
  readonly atStart?: true;
  /** The parameter stores the learner's answer about this run, so a new run resets it. */
  readonly answer?: true;
  /** The search never changes this setting. */
  readonly excludeFromSearch?: true;
}

export interface ParameterValue {
  readonly value: string;
  readonly label: string;
  readonly help?: string;
  /**
   * Runs with this value take seconds, as with a large cluster. The search never picks it, and tests use shorter runs.
   */
  readonly costly?: true;
}

/** A part of the protocol that the user can turn off. Guards check whether it is on. */
export interface Rule {
  readonly id: string;
  readonly label: string;
  /** The rule's purpose, explained for a child and for an expert. */
  readonly eli5: string;
  readonly expert: string;
  /** The citation for the rule. */
  readonly source: string;
  /** Real systems that follow the rule or lacked it, and the consequences, with sources. */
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
