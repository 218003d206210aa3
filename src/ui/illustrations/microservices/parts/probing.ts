/** The rules of the circuit breaker puzzle. A service is down for the first few customers, and only a call can tell. */

export type Move = "call" | "skip";
/** A missed customer got the fallback although the service was back. */
export type Result = "skipped" | "timed-out" | "missed" | "served";
export type Ending = "found" | "too-eager" | "too-shy";

export const CUSTOMERS = 10;
export const MAX_TIMEOUTS = 3;
export const MAX_MISSED = 2;
/** How many customers arrive during the outage. It changes with each attempt, so it can't be memorized. */
export const OUTAGES = [6, 4, 7, 5];

export function play(moves: readonly Move[], outage: number) {
  const results = moves.map((move, i): Result => {
    if (i < outage) return move === "call" ? "timed-out" : "skipped";
    return move === "call" ? "served" : "missed";
  });
  const count = (result: Result) => results.filter((one) => one === result).length;
  const timeouts = count("timed-out");
  let ending: Ending | null = null;
  if (timeouts > MAX_TIMEOUTS) ending = "too-eager";
  else if (count("missed") > MAX_MISSED) ending = "too-shy";
  else if (count("served") > 0) ending = "found";
  return { results, timeouts, ending };
}
