import type { Intervention } from "./intervention.ts";

/**
 * What a learner may set while the run goes on: knobs (choices and numbers) and rules (named switches of the
 * protocol). All rules on is the correct protocol.
 */
export interface Settings {
  readonly parameters: Readonly<Record<string, string>>;
  readonly rules: Readonly<Record<string, boolean>>;
}

/** A choice or a number that the scenario offers. Values are texts, as scripts write them. */
export interface Parameter {
  readonly id: string;
  readonly label: string;
  /** One sentence: what turning it does. */
  readonly help: string;
  /** The values it may take; the first is where it starts. */
  readonly values: readonly ParameterValue[];
  /** It is turned before a run starts and never while one goes on: the scenario's `variant` depends on it. */
  readonly atStart?: true;
  /** It holds the learner's answer about this run: a new run begins without it. */
  readonly answer?: true;
  /** The search never changes this setting. */
  readonly excludeFromSearch?: true;
}

export interface ParameterValue {
  readonly value: string;
  readonly label: string;
  readonly help?: string;
  /** A run with it takes seconds, like one of a crowd: the search does not choose it by itself, and tests play it briefly. */
  readonly costly?: true;
}

/** A named rule of the protocol that guards consult. */
export interface Rule {
  readonly id: string;
  readonly label: string;
  /** What it is for, to a child and to an expert. */
  readonly eli5: string;
  readonly expert: string;
  /** Where the literature states it. */
  readonly source: string;
  /** What history knows it by: systems that lacked it or keep it, and what came of that, each with its source. */
  readonly realWorld?: string;
}

/** A hand on a knob or a rule. */
export type SettingChange = Extract<Intervention, { readonly type: "set" | "rule" }>;

/** Whether a rule is followed: it is unless it was switched off. */
export function ruleOn({ rules }: Pick<Settings, "rules">, rule: string): boolean {
  return rules[rule] !== false;
}

/** The settings after such a hand. */
export function applySetting(settings: Settings, turn: SettingChange): Settings {
  return turn.type === "set"
    ? { ...settings, parameters: { ...settings.parameters, [turn.parameter]: turn.value } }
    : { ...settings, rules: { ...settings.rules, [turn.rule]: turn.on } };
}

/** How a run starts: what is given, and else every knob at its first value and every rule on. */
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

/** Whether anything can run under these settings. */
export function canWork(
  scenario: { validateSettings?(settings: Settings): string | null },
  settings: Settings,
): boolean {
  return (scenario.validateSettings?.(settings) ?? null) === null;
}
