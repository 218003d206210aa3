/** The rules of the puzzle in which the learner routes a lookup around the DHT's ring. */
import type { Errand, Shortcuts } from "../../../../protocols/peer-to-peer/searches.ts";

export const MAX_HOPS = 3;

export type Fate = "going" | "found" | "gone" | "overshot" | "late";

/** Returns how a route has turned out so far. Only the last peer before the key may send the request past it. */
export function fateOf(
  { size, tables }: Shortcuts,
  { key, departed }: Errand,
  route: readonly number[],
): Fate {
  const [here, previous] = [route.at(-1)!, route.at(-2)];
  if (previous === undefined) return "going";
  if (here === departed) return "gone";
  const distanceTo = (number: number) => (number - previous + size) % size;
  if (distanceTo(here) < distanceTo(key)) return route.length > MAX_HOPS ? "late" : "going";
  const skipped = Object.keys(tables)
    .map(Number)
    .filter(
      (peer) => peer !== departed && peer !== previous && distanceTo(peer) < distanceTo(here),
    );
  return skipped.length === 0 ? "found" : "overshot";
}
