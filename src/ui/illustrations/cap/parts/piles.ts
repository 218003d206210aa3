import type { Point, Traveler } from "../../kit/index.ts";

interface Trip {
  readonly message: Pick<Traveler, "from" | "label">;
  readonly place: Point;
}

/** Leaves out each copy of a broadcast that is within `gap` units of another copy. */
export function withoutPiles<T extends Trip>(trips: readonly T[], gap: number): T[] {
  const kept: T[] = [];
  for (const trip of trips) {
    const isCovered = kept.some(
      ({ message, place }) =>
        message.from === trip.message.from &&
        message.label === trip.message.label &&
        Math.hypot(place[0] - trip.place[0], place[1] - trip.place[1]) < gap,
    );
    if (!isCovered) kept.push(trip);
  }
  return kept;
}
