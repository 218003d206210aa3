/** Works out when a client retries while the box office is down. */

/** The first wait, the end of the outage, and the start of the movie, in seconds. */
export const [FIRST_WAIT, REOPENS, SHOWTIME] = [4, 26, 36];

export interface Attempts {
  /** When the first request and each retry are sent. */
  readonly sends: readonly number[];
  readonly outcome: "served" | "gave up" | "missed the start";
}

/** Multiplies each wait by `factor`, and retries until the box office answers or `limit` retries are used up. */
export function attemptsWith(factor: number, limit: number): Attempts {
  const sends = [0];
  let latest = 0;
  for (let wait = FIRST_WAIT; latest < REOPENS && sends.length <= limit; wait *= factor) {
    latest += wait;
    sends.push(latest);
  }
  const outcome = latest < REOPENS ? "gave up" : latest > SHOWTIME ? "missed the start" : "served";
  return { sends, outcome };
}
