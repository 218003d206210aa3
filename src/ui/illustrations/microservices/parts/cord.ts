/** A cord is the S-shaped curve from the Shop to a service. */
import type { Point, Traveler } from "../../kit/index.ts";

/** Returns the path command that continues from `from` to `to`. */
export function cordTo(from: Point, to: Point): string {
  const middle = (from[0] + to[0]) / 2;
  return `C${middle} ${from[1]} ${middle} ${to[1]} ${to.join(" ")}`;
}

/** Returns a message's place on a cord. It stays clear of the fraction `margin` at each end. */
export function placeOnCord(message: Traveler, from: Point, to: Point, margin = 0): Point {
  const t =
    margin + (1 - 2 * margin) * (message.from === "shop" ? message.progress : 1 - message.progress);
  return [
    from[0] + (to[0] - from[0]) * (1.5 * t * (1 - t) + t ** 3),
    from[1] + (to[1] - from[1]) * t * t * (3 - 2 * t),
  ];
}
