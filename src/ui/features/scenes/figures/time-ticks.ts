/** A labeled position on a time axis. `at` is in simulated µs. */
interface Tick {
  readonly at: number;
  readonly text: string;
}

/**
 * Returns the round times from `from` to `to`, which divide that range into at most `most` steps. They count from the
 * time `zero`. All times are in simulated µs.
 */
export function timeTicks(from: number, to: number, most: number, zero = 0): Tick[] {
  const least = Math.max(1_000, (to - from) / Math.max(1, most));
  const power = 10 ** Math.floor(Math.log10(least));
  const step = power * [1, 2, 5, 10].find((factor) => factor * power >= least)!;
  const first = Math.ceil(Math.max(0, from - zero) / step);
  return Array.from({ length: Math.floor((to - zero) / step) - first + 1 }, (_, i) => {
    const at = (first + i) * step;
    return { at: zero + at, text: `${at / 1_000_000} s` };
  });
}
