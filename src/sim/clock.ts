import type { Micros } from "./time.ts";

/** The rate of an accurate clock, in parts per million. */
export const TRUE_RATE = 1_000_000;

/**
 * A node's local clock. It read `local` at simulated time `since` and has run at `rate` ever since. An accurate clock
 * has a rate of 1,000,000. Setting the clock changes the wall time but doesn't affect timers or the monotonic clock.
 */
export interface Clock {
  readonly local: Micros;
  readonly since: Micros;
  readonly rate: number;
  /** The total amount by which the clock has been set forward (positive) or back (negative). */
  readonly set: Micros;
}

export const TRUE_CLOCK: Clock = { local: 0, since: 0, rate: TRUE_RATE, set: 0 };

/** Returns the node's wall clock time at a simulated time. */
export function readClock(clock: Clock, time: Micros): Micros {
  const passed = time - clock.since;
  return (
    clock.local +
    (clock.rate === TRUE_RATE ? passed : Math.round((passed * clock.rate) / TRUE_RATE))
  );
}

/** Returns the node's monotonic time: the local µs since the run began, ignoring any adjustments. */
export function readMonotonic(clock: Clock, time: Micros): Micros {
  return readClock(clock, time) - clock.set;
}

/** Returns how far the clock is ahead of simulated time, in µs. */
export function offsetOf(clock: Clock, time: Micros): Micros {
  return readClock(clock, time) - time;
}

/** Returns a copy of the clock that is set to `time + offset`. */
export function withOffset(clock: Clock, time: Micros, offset: Micros): Clock {
  const local = time + offset;
  const set = clock.set + local - readClock(clock, time);
  return { local, since: time, rate: clock.rate, set };
}

/** Returns a copy of the clock that runs at `rate` from `time` on. */
export function withRate(clock: Clock, time: Micros, rate: number): Clock {
  return { ...clock, local: readClock(clock, time), since: time, rate };
}

/** Converts a delay in local µs to simulated µs. The result is at least 1. */
export function realDelay(clock: Clock, local: Micros): Micros {
  if (clock.rate === TRUE_RATE) return Math.max(1, Math.round(local));
  return Math.max(1, Math.round((local * TRUE_RATE) / clock.rate));
}
