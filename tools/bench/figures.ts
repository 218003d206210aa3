/** How a benchmark tells its figures: as a line for people, and as data for `npm run bench -- --against COMMIT`. */

/** Tells a rate: more is better. */
export function report(name: string, rate: number, unit: string): void {
  if (process.send) process.send({ name, rate, unit });
  else
    console.log(
      `  ${name.padEnd(52)} ${Math.round(rate).toLocaleString("en").padStart(9)} ${unit}`,
    );
}

/**
 * Things a second in the best of some rounds; the others warm up, or met other work on the machine.
 *
 * @param work does one round and answers how many things it did.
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
