/** Splits a list of columns into runs of neighbors, each with its first and last column. */
export function runsOf(columns: readonly number[]): (readonly [number, number])[] {
  return columns
    .filter((column) => !columns.includes(column - 1))
    .map((first) => {
      let last = first;
      while (columns.includes(last + 1)) last++;
      return [first, last];
    });
}
