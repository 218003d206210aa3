/** A latency as people set it: how long on the whole, and how much more or less. Pure; µs. */
import type { Delay } from "../../worker/messages/frame.ts";

/** As scripts write it: `80ms`, `20ms..40ms`, `20ms+10ms`; a range never begins below 0. */
export function writeLatency({ middle, jitter, tail }: Delay): string {
  if (jitter === 0) return duration(middle);
  if (tail) return `${duration(middle)}+${duration(jitter)}`;
  return `${duration(Math.max(0, middle - jitter))}..${duration(middle + jitter)}`;
}

/** As scripts write it: `42ms`, `1500us`. */
export function duration(micros: number): string {
  return micros % 1_000 === 0 ? `${micros / 1_000}ms` : `${micros}us`;
}
