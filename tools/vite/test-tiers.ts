/**
 * Helpers that scale a test's workload. A test file that imports this module runs twice: at a small size in the fast
 * tier (`npm test`), and at full size in the slow tier (`npm run test:full`).
 */

/** Whether the test is running in the slow tier. `vite.config.ts` sets the variable. */
export const IS_SLOW_TIER = process.env["NETSPLIT_TIER"] === "slow";

const FAST_SEEDS = 3;

/** Returns `fast` in the fast tier and `full` in the slow tier. */
export function testSize<T>(fast: T, full: T): T {
  return IS_SLOW_TIER ? full : fast;
}

/** Returns how many seeds to run: three in the fast tier, and `full` in the slow tier. NETSPLIT_SEEDS overrides both. */
export function seedCount(full: number): number {
  return Number(process.env["NETSPLIT_SEEDS"] ?? testSize(FAST_SEEDS, full));
}

/** Returns how many cases a property test generates: `full` in the slow tier, and a tenth of that in the fast tier. */
export function propertyRuns(full: number): number {
  return testSize(Math.ceil(full / 10), full);
}

const SAMPLE_INTERVAL = 24;

/**
 * Returns the items for a sweep, which is a slow check that is repeated for each lesson or file (see docs/testing.md).
 * That's all of them, unless NETSPLIT_PARTIAL_SWEEPS is set. Then it's every 24th one and the CAP lesson.
 */
export function sweep<T>(items: readonly T[]): readonly T[] {
  if (!process.env["NETSPLIT_PARTIAL_SWEEPS"]) return items;
  return items.filter((item, i) => item === "cap" || i % SAMPLE_INTERVAL === 0);
}

/** It divides `SAMPLE_INTERVAL`, so that a thinned list still has every item of a partial sweep. */
const THINNED_INTERVAL = 4;

/**
 * Returns the items for a browser check that normally runs on all of them, even with partial sweeps. If
 * NETSPLIT_SLOW_MACHINE is set, it returns every fourth one and the CAP lesson (see docs/testing.md).
 */
export function thinned<T>(items: readonly T[]): readonly T[] {
  if (!process.env["NETSPLIT_SLOW_MACHINE"]) return items;
  return items.filter((item, i) => item === "cap" || i % THINNED_INTERVAL === 0);
}
