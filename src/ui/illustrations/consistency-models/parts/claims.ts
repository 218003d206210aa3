/** Places the claims on the van. Up to four are in flight at the same time, so they travel in separate rows. */
import { along, type Point, type Traveler } from "../../kit/index.ts";

interface Route {
  /** The replica at the left end. */
  readonly a: string;
  readonly from: Point;
  readonly to: Point;
  readonly bend: number;
  /** Whether the link joins two neighboring boards. */
  readonly isShort: boolean;
}

/** Returns the center of one of the `claims` on a link. `size` is their font size. */
export function placeClaim(
  claim: Traveler,
  claims: readonly Traveler[],
  { a, from, to, bend, isShort }: Route,
  size: number,
): Point {
  const onLink = (one: Traveler): Point => {
    const t = 0.27 + (isShort ? 0.75 : 0.46) * one.progress;
    return along(from, to, one.from === a ? t : 1 - t, bend);
  };
  const [x, y] = onLink(claim);
  const row = 1.8 * size;
  const isForward = claim.from === a;
  const isPassing = claims.some(
    (other) =>
      other.from !== claim.from && Math.abs(onLink(other)[0] - x) < (isShort ? 6.2 : 7.6) * size,
  );
  if (isShort) return [x, from[1] - 0.75 * size - (isPassing && isForward ? row : 0)];
  return [x, isPassing ? from[1] - bend + (isForward ? 0 : row) : y];
}
