/** What queueing theory expects of one overloaded worker (M/M/1) in the long run. */
import type { QueueDiscipline } from "#sdk";

/**
 * Newest first: a request waits for the one in service and for all that come before its turn. Their number is a random walk from 1. The number
 * of its steps within the timeout has a Poisson distribution (uniformization).
 */
function newestFirstInTime(load: number, timeout: number): number {
  const down = 1 / (1 + load);
  const mean = (1 + load) * timeout;
  /** The probability that so many are ahead of it; at 0 it is in service. */
  let ahead = [0, 1];
  let [done, weight, weights, sum] = [0, 1, 1, 0];
  for (let steps = 1; steps < 1.3 * mean + 20; steps++) {
    const before = ahead;
    done += down * before[0]!;
    ahead = [...before, 0].map(
      (_, n) =>
        down * (before[n + 1] ?? 0) + (n === 1 ? 0 : (1 - down) * before[Math.max(0, n - 1)]!),
    );
    weight *= mean / steps;
    weights += weight;
    sum += weight * done;
  }
  return sum / weights;
}

/**
 * The share of requests that is answered in time, 0 to 1; null where no formula here applies.
 *
 * @param load arrivals for each mean service time.
 * @param patience the timeout, in mean service times.
 */
export function inTime(
  load: number,
  timeout: number,
  { newestFirst, limit, maxWait }: QueueDiscipline,
): number | null {
  if (load <= 1 || maxWait < Infinity) return null;
  if (newestFirst) return limit === Infinity ? newestFirstInTime(load, timeout) : null;
  if (limit >= 2 * timeout) return 0;
  if (limit > timeout / 2) return null;
  // M/M/1/K: nearly all that is accepted is in time.
  let full = 1;
  for (let slots = 0; slots <= limit; slots++) full = (load * full) / (1 + load * full);
  return 1 - full;
}
