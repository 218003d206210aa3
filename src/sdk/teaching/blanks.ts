/** Turns the label of a role-play's choice into a form with a blank for each number. */

/** A comma separates two numbers, as in a vector, so a label can't use it to group digits. An ID such as `n2` isn't a number. */
const NUMBER = /(?<![A-Za-z\d])\d+(?:\.\d+)?/g;

export function numbersIn(label: string): string[] {
  return label.match(NUMBER) ?? [];
}

/** Returns the text before, between, and after a label's numbers. */
export function textAround(label: string): string[] {
  return label.split(NUMBER);
}

/** Returns whether these entries are the label's numbers, in order. An entry can have a decimal point or a decimal comma. */
export function fills(label: string, entries: readonly string[]): boolean {
  const numbers = numbersIn(label);
  return (
    numbers.length === entries.length &&
    entries.every(
      (entry, i) => entry.trim() !== "" && Number(entry.replace(",", ".")) === Number(numbers[i]),
    )
  );
}
