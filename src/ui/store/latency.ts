/** Formats latencies and durations, given in µs, in the syntax of the script language. */
import type { Delay } from "../../worker/messages/frame.ts";

/** Formats a latency for a script: `80ms`, `20ms..40ms`, or `20ms+10ms`. A range never starts below 0. */
export function formatScriptLatency({ middle, jitter, tail }: Delay): string {
  if (jitter === 0) return duration(middle);
  if (tail) return `${duration(middle)}+${duration(jitter)}`;
  return `${duration(Math.max(0, middle - jitter))}..${duration(middle + jitter)}`;
}

/** Formats a duration for a script, such as `42ms` or `1500us`. */
export function duration(micros: number): string {
  return micros % 1_000 === 0 ? `${micros / 1_000}ms` : `${micros}us`;
}
