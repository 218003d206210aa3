/** What the page needs in order to show a parameter's value. */
import type { Parameter, ParameterValue } from "../../sim/settings.ts";

/** Returns a parameter's listed values, plus the current value if the user chose a number that isn't listed. */
export function choicesWith({ values }: Parameter, current: string): readonly ParameterValue[] {
  return values.some(({ value }) => value === current)
    ? values
    : [...values, { value: current, label: current }];
}

/** Describes a parameter's value if it isn't the default, as in `Servers: 9`. Returns an empty list otherwise. */
export function describeIfChanged(
  { label, values }: Parameter,
  current: string | undefined,
): readonly string[] {
  if (current === undefined || current === values[0]?.value) return [];
  return [`${label}: ${values.find(({ value }) => value === current)?.label ?? current}`];
}
