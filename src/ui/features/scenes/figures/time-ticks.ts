import { ticks, tickStep } from "d3";

/** A labeled position on a time axis. `at` is in simulated µs. */
interface Tick {
  readonly at: number;
  readonly text: string;
}

/** D3 picks the nearest round step, which can give this many times the steps that were asked for. */
const ROUNDING = Math.sqrt(2.5);

/**
 * Returns the round times from `from` to `to`, which divide that range into at most `most` steps. They count from the
 * time `zero`. All times are in simulated µs.
 */
export function timeTicks(from: number, to: number, most: number, zero = 0): Tick[] {
  const [start, stop] = [Math.max(0, from - zero), to - zero];
  const wanted = Math.min(Math.max(1, most), (stop - start) / 1_000);
  const count = tickStep(start, stop, wanted) * wanted < stop - start ? wanted / ROUNDING : wanted;
  return ticks(start, stop, count).map((at) => ({ at: zero + at, text: `${at / 1_000_000} s` }));
}
