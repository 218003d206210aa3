/** Works out what happens to clients that time out together, and then each wait a little before retrying. */

/** The length of a sale, the clients' timeout, and the start of the movie, in seconds. */
export const [SALE, TIMEOUT, SHOWTIME] = [0.5, 2, 6];

/** Each client's random number, which is the fraction of the jitter that it waits, in ascending order. */
const DRAWS = [0.03, 0.1, 0.3, 0.44, 0.55, 0.63, 0.86, 0.95];

export interface Retry {
  readonly sent: number;
  readonly answered: number;
  readonly outcome: "served" | "timed out" | "missed the start";
}

/** Returns each client's retry. The box office serves them one at a time, in order of arrival. */
export function retriesWith(jitter: number): Retry[] {
  let answered = 0;
  return DRAWS.map((draw) => {
    const sent = draw * jitter;
    answered = Math.max(answered, sent) + SALE;
    const outcome =
      answered - sent > TIMEOUT ? "timed out" : answered > SHOWTIME ? "missed the start" : "served";
    return { sent, answered, outcome };
  });
}
