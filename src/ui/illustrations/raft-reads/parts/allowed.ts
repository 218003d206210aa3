/** The model behind the linearizability puzzle. A request's place is its middle, and the write's is at 0. */

/** Half of each request's length. */
export const HALF = { write: 2, read: 0.75 };
const REACH = HALF.write + HALF.read;

/** Returns what Bob's read can return, and why. `fan` is the place of a read that returned Oslo, if there is one. */
export function answersAt(bob: number, fan: number | null) {
  if (bob < -REACH)
    return { rome: true, oslo: false, reason: "c2 is done before the write starts" };
  if (bob > REACH) return { rome: false, oslo: true, reason: "c2 starts after the write ends" };
  if (fan === null) return { rome: true, oslo: true, reason: "c2 overlaps the write" };
  return bob - fan > 2 * HALF.read
    ? { rome: false, oslo: true, reason: "The fan saw Oslo before c2 started" }
    : { rome: true, oslo: true, reason: "c2 could still come first, so either works" };
}
