/**
 * An immutable sliding window over simulated time, for metrics that describe the recent past. A rate is a count over a
 * window, so it falls to zero when nothing happens. Samples are summed in buckets, which bounds the window's size.
 */
import { SECOND, type Micros } from "../sim/time.ts";

export interface SlidingWindow {
  /** How far back the window reaches, in simulated µs. */
  readonly length: Micros;
  /** When measuring began. Until a full window has passed, rates divide by the time since then. */
  readonly start: Micros;
  readonly buckets: readonly Bucket[];
  /** The time of the latest sample, or null if there has been none. Use it for a metric's `measuredAt`. */
  readonly latest: Micros | null;
}

interface Bucket {
  readonly index: number;
  readonly count: number;
  readonly sum: number;
}

const BUCKETS = 20;

/** Creates an empty window. Both arguments are in simulated µs. */
export function slidingWindow(length: Micros, start: Micros = 0): SlidingWindow {
  return { length, start, buckets: [], latest: null };
}

/** Returns the window with one more sample. `time` can't be earlier than the previous sample's. */
export function withSample(window: SlidingWindow, time: Micros, amount = 1): SlidingWindow {
  const index = bucketAt(window, time);
  const buckets = window.buckets.filter((bucket) => bucket.index >= index - BUCKETS);
  const { count = 0, sum = 0 } = buckets.at(-1)?.index === index ? buckets.pop()! : {};
  buckets.push({ index, count: count + 1, sum: sum + amount });
  return { length: window.length, start: window.start, buckets, latest: time };
}

/** What a window holds at one moment. */
export interface WindowTotals {
  readonly count: number;
  readonly sum: number;
  /** The mean of the samples, or null if there are none. For samples of 0 and 1, this is a ratio. */
  readonly mean: number | null;
  /** The sum per simulated second, or null if no time has passed since the start. */
  readonly perSecond: number | null;
}

/** Totals the samples in the window that ends at `now`. It may reach up to 5% further back than its length. */
export function totalsAt(window: SlidingWindow, now: Micros): WindowTotals {
  const first = bucketAt(window, now) - BUCKETS;
  let [count, sum] = [0, 0];
  for (const bucket of window.buckets) {
    if (bucket.index < first) continue;
    count += bucket.count;
    sum += bucket.sum;
  }
  const elapsed = now - Math.max(window.start, (first * window.length) / BUCKETS);
  return {
    count,
    sum,
    mean: count === 0 ? null : sum / count,
    perSecond: elapsed <= 0 ? null : (sum * SECOND) / elapsed,
  };
}

function bucketAt({ length }: SlidingWindow, time: Micros): number {
  return Math.floor((time * BUCKETS) / length);
}
