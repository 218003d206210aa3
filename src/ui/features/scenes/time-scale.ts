/** Maps simulated time to a place on a timeline, and stretches it so that marks stay apart. */

/** The least distance between two marks, as a fraction of the timeline. On a phone, that's a little more than a mark. */
export const MIN_GAP = 0.12;

export interface TimeScale {
  /** Returns a time's place, from 0 to 1. */
  placeOf(this: void, time: number): number;
  /** Returns the time at a place from 0 to 1. */
  timeAt(this: void, place: number): number;
  /** The place of each event, in the given order. Even simultaneous events have places of their own. */
  readonly places: readonly number[];
}

/** Returns the value of a piecewise linear function at `x`, or at the nearest end. At a jump, it returns the later value. */
function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  const i = xs.findLastIndex((known) => known <= x);
  if (i < 0 || i === xs.length - 1) return ys[Math.max(0, i)]!;
  return ys[i]! + ((x - xs[i]!) / (xs[i + 1]! - xs[i]!)) * (ys[i + 1]! - ys[i]!);
}

/**
 * Creates a scale on which each event has some room before it. The remaining length is shared in proportion to time, so
 * a timeline without events is linear. All times are in simulated µs.
 *
 * @param events - The events' times, in ascending order.
 */
export function timeScale(from: number, to: number, events: readonly number[]): TimeScale {
  const gap = Math.min(MIN_GAP, 1 / (events.length + 1));
  const times = [from, ...events.map((at) => Math.max(from, Math.min(at, to))), to];
  const places = times.map(
    (time, i) =>
      gap * Math.min(i, events.length) + ((1 - gap * events.length) * (time - from)) / (to - from),
  );
  return {
    placeOf: (time) => interpolate(times, places, time),
    timeAt: (place) => interpolate(places, times, place),
    places: places.slice(1, -1),
  };
}
