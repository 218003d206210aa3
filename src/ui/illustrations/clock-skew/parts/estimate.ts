/** Cristian's estimate of the time, for any split of a round trip between the request and the reply. */

/** The pictures show tenths of a second, in simulated µs. */
export const TENTH = 100_000;

/** Returns B's answer, A's guess, and the guess's error, if the request left at `start` and took `outward`. */
export function estimate(start: number, trip: number, outward: number) {
  const answer = start + outward;
  const guess = answer + trip / 2;
  return { answer, guess, error: guess - (start + trip) };
}

/** Compares an error with the puzzle's target, which is negative. A trip can be too short to allow that much. */
export function checkGuess(error: number, trip: number, target: number) {
  if (error === target) return "solved";
  if (error === 0) return "exact";
  if (error > 0) return "fast";
  if (error < target) return "too slow";
  return error === -trip / 2 ? "short trip" : "not slow enough";
}
