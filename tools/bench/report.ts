/** Reports benchmark results, either as text or as data for `npm run bench -- --against COMMIT`. */

/** Reports a rate, where higher is better. `--against` matches results across commits by name and unit. */
export function report(name: string, rate: number, unit: string): void {
  if (process.send) process.send({ name, rate, unit });
  else
    console.log(
      `  ${name.padEnd(52)} ${Math.round(rate).toLocaleString("en").padStart(9)} ${unit}`,
    );
}

/**
 * Returns the best rate over several rounds, in items per wall second. Slower rounds reflect warm-up or other load.
 *
 * @param work Runs one round and returns the number of items that it processed.
 */
export function bestRate(work: () => number, rounds = 5): number {
  let rate = 0;
  for (let round = 0; round < rounds; round++) {
    const start = performance.now();
    const done = work();
    rate = Math.max(rate, done / ((performance.now() - start) / 1000));
  }
  return rate;
}
