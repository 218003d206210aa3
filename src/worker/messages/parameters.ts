/** What the page needs in order to show a parameter's value and to offer the numbers in its range. */
import type { Parameter, ParameterValue } from "../../sim/settings.ts";

import { formatInRange, numberOf, stepOf, type ParameterRange } from "../../sim/parameter-range.ts";

export { describeRange, numberOf } from "../../sim/parameter-range.ts";

/** Maps a range to a slider's whole-number positions, from `first` to `last`, and converts in both directions. */
export function sliderScale(range: ParameterRange) {
  const [min, max, step] = [numberOf(range.min), numberOf(range.max), stepOf(range)];
  const [first, last] = [Math.floor(min / step + 1e-9), Math.ceil(max / step - 1e-9)];
  return {
    first,
    last,
    // The slider's stops are round numbers even if the range's ends aren't, so its first and last stops are clamped.
    write: (position: number): string =>
      formatInRange(Math.min(max, Math.max(min, position * step)), range),
    positionOf: (value: string): number => {
      const position = Math.round(numberOf(value) / step);
      return Number.isNaN(position) ? first : position;
    },
  };
}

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
