/**
 * A sweep repeats a check of shared code for every lesson or every file. Together, the complete sweeps take about 20
 * minutes on two slow cores, so by default each one runs a fixed sample. docs/testing.md lists them.
 */

const SAMPLE_INTERVAL = 6;

/**
 * Returns the items that a sweep should run: all of them if NETSPLIT_ALL_STEPS is set, and otherwise every sixth one and
 * the CAP lesson, which is the first one that most visitors see.
 */
export function sweep<T>(items: readonly T[]): readonly T[] {
  if (process.env["NETSPLIT_ALL_STEPS"]) return items;
  return items.filter((item, i) => item === "cap" || i % SAMPLE_INTERVAL === 0);
}
