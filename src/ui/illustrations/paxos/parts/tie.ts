/** Returns whether the acceptors' values, with null for none, leave no one undecided and no value ahead. */
export function isTie(values: readonly (string | null)[]): boolean {
  const camps = [...Map.groupBy(values, (value) => value).values()];
  return (
    !values.includes(null) &&
    camps.length > 1 &&
    camps.every(({ length }) => length === camps[0]!.length)
  );
}
