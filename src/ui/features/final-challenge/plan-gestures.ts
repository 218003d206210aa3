/** Finds the option that a click or a drag in a final challenge's picture selects. */
import { numberOf } from "../../../worker/messages/parameter-range.ts";
import { moveTimeOf, type PlanQuestion } from "../../../worker/messages/plan.ts";

/**
 * Returns the index of the option that a click on `subject` selects, or null if no option has that subject.
 *
 * A click steps through the options that have the same subjects as the chosen one, if those include `subject`. After the
 * last of them, it adds or removes `subject`. If no option fits that, it selects the next one that has `subject`.
 */
export function optionAfterClick(
  { options }: PlanQuestion,
  chosen: number,
  subject: string,
): number | null {
  const current = options[chosen]!.subjects;
  const isSelected = current.includes(subject);
  const toggled = isSelected ? current.filter((one) => one !== subject) : [...current, subject];
  const hasExactly = (wanted: readonly string[]) => (i: number) =>
    options[i]!.subjects.length === wanted.length &&
    wanted.every((one) => options[i]!.subjects.includes(one));
  const all = [...options.keys()];
  const later = all.slice(chosen + 1);
  return (
    (isSelected ? later.find(hasExactly(current)) : undefined) ??
    all.find(hasExactly(toggled)) ??
    [...later, ...all].find((i) => options[i]!.subjects.includes(subject)) ??
    null
  );
}

/**
 * Returns each option's value for the question's handle, or NaN for an option that has none. That's a timed move's time in
 * simulated µs, or the number after the handle's setting in the option's script. If no script has it, it's the option's index.
 */
export function handleValues({ options, isTimed, handle }: PlanQuestion): readonly number[] {
  if (isTimed) return options.map((option) => moveTimeOf(option) ?? Number.NaN);
  const written = options.map(({ lines }) =>
    lines.flatMap(({ text }) => text.split(`${handle} `)[1] ?? []).at(0),
  );
  return written.some(Boolean) ? written.map((text) => numberOf(text)) : [...options.keys()];
}
