/** Fits shelves and their recipes into the narrow column of a phone's picture. */

/** With more shelves than this, there's no room for empty slots. */
export const MAX_SLOTTED = 4;
/** The most recipes in one row of a narrow shelf. */
export const ROW = 5;

/** Returns the grid of up to three rows in which `count` recipes are the largest. */
export function gridFor(count: number, width: number, height: number) {
  return [1, 2, 3]
    .map((rows) => {
      const columns = Math.ceil(count / rows);
      return { rows, columns, size: Math.min(width / columns, height / rows) };
    })
    .reduce((best, grid) => (grid.size > best.size ? grid : best));
}

/** Divides a height among shelves with these numbers of recipes. Among many shelves, one that needs two rows gets more. */
export function heightsFor(counts: readonly number[], height: number): number[] {
  const weights = counts.map((count) => (counts.length > MAX_SLOTTED && count > ROW ? 1.3 : 1));
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return weights.map((weight) => Math.min(130, (height * weight) / total));
}
