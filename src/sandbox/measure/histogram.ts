/** Counts latencies in buckets that are less than 1% wide, as HdrHistogram does, so that any percentile takes constant memory. */
import type { Micros } from "#sdk";

/** Each power of two is split into 2^BITS buckets. */
const BITS = 7;
const SIZE = (32 - BITS) << BITS;

export function emptyHistogram(): number[] {
  return Array.from({ length: SIZE }, () => 0);
}

/** Returns the index of the bucket for a latency. Anything over 35 minutes goes in the last one. */
export function bucketOf(latency: Micros): number {
  const value = Math.min(latency, 0x7fff_ffff);
  const shift = Math.max(0, 31 - Math.clz32(value) - BITS);
  return (shift << BITS) + (value >> shift);
}

function startOf(bucket: number): Micros {
  const shift = Math.max(0, (bucket >> BITS) - 1);
  return (bucket - (shift << BITS)) * (1 << shift);
}

/**
 * Returns a percentile in simulated µs, or null if nothing was counted.
 *
 * @param share - From 0 to 1, such as 0.99.
 * @param earlier - An earlier copy of the histogram, whose latencies are left out.
 */
export function percentileOf(
  counts: ArrayLike<number>,
  share: number,
  earlier?: ArrayLike<number>,
): Micros | null {
  const countAt = (bucket: number): number => counts[bucket]! - (earlier?.[bucket] ?? 0);
  let total = 0;
  for (let bucket = 0; bucket < SIZE; bucket++) total += countAt(bucket);
  let left = share * total;
  for (let bucket = 0; total > 0 && bucket < SIZE; bucket++) {
    const count = countAt(bucket);
    if (count > 0 && left <= count)
      return startOf(bucket) + (startOf(bucket + 1) - 1 - startOf(bucket)) * (left / count);
    left -= count;
  }
  return null;
}
