/** Returns the indexes of the reads that miss. Every copy lasts equally long, so they're evenly spaced. */
export const missesAmong = (reads: number, misses: number): number[] =>
  Array.from({ length: misses }, (_, i) => Math.round(((i + 1) * reads) / misses) - 1);
