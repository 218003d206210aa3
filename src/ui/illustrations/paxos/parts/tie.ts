/** Returns whether the acceptors' values, with null for none, leave no one undecided and no value ahead. */
export function isTie(values: readonly (string | null)[]): boolean {
  const counts = [...new Set(values)].map((value) => values.filter((one) => one === value).length);
  return !values.includes(null) && counts.length > 1 && new Set(counts).size === 1;
}
