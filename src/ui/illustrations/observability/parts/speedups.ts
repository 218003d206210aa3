import type { Calls } from "../../../../protocols/observability/evidence.ts";

/** The milliseconds that each speedup saves. */
export const SPEEDUPS = [40, 30, 15];
/** The longest wait that solves the puzzle, in milliseconds. */
export const GOAL = 150;

const sumOf = (times: readonly number[]) => times.reduce((sum, ms) => sum + ms, 0);

/** Returns each call's length when Cart gets the given speedups and Payments gets the rest. */
export function speedUp({ cart, pay }: Calls, forCart: readonly number[]): Calls {
  return {
    cart: Math.max(0, cart - sumOf(forCart)),
    pay: Math.max(0, pay - sumOf(SPEEDUPS) + sumOf(forCart)),
  };
}
