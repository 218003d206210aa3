/** Maps simulated time to a place on a timeline, which is to scale unless that would put marks too close together. */

/** A timeline gets breaks if one of its stretches is magnified at least this many times. */
const COMPRESSION = 1.5;

export interface TimeScale {
  /** Returns a time's place, from 0 to 1. */
  placeOf(this: void, time: number): number;
  /** Returns the time at a place from 0 to 1. */
  timeAt(this: void, place: number): number;
  /** The place of each event, in the given order. Even simultaneous events have places of their own. */
  readonly places: readonly number[];
  /** The place of the middle of each quiet stretch that is compressed. */
  readonly breaks: readonly number[];
}

/** Returns the value of a piecewise linear function at `x`, or at the nearest end. At a jump, it returns the later value. */
function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  const i = xs.findLastIndex((known) => known <= x);
  if (i < 0 || i === xs.length - 1) return ys[Math.max(0, i)]!;
  return ys[i]! + ((x - xs[i]!) / (xs[i + 1]! - xs[i]!)) * (ys[i + 1]! - ys[i]!);
}

/**
 * Creates a scale on which each event has some room before it. Stretches that would be too short get that room, and the
 * others share the rest in proportion to time. All times are in simulated µs.
 *
 * @param events - The events' times, in ascending order.
 * @param room - The least distance between two marks, as a fraction of the timeline.
 */
export function timeScale(
  from: number,
  to: number,
  events: readonly number[],
  room: number,
): TimeScale {
  const gap = Math.min(room, 1 / (events.length + 1));
  const times = [from, ...events.map((at) => Math.max(from, Math.min(at, to))), to];
  const stretches = times
    .slice(1)
    .map((time, i) => ({ duration: time - times[i]!, least: i < events.length ? gap : 0 }));
  // Widening a stretch shrinks the others, which can make another one too short.
  let rate = 1 / (to - from);
  for (let pass = 0; pass < events.length; pass++) {
    const tight = stretches.filter(({ duration, least }) => duration * rate < least);
    const widened = tight.reduce((sum, { duration }) => sum + duration, 0);
    rate = (1 - gap * tight.length) / (to - from - widened);
  }
  const lengths = stretches.map(({ duration, least }) => Math.max(least, duration * rate));
  const places = [0];
  for (const length of lengths) places.push(places.at(-1)! + length);
  const isDistorted = stretches.some(
    ({ duration }, i) => duration > 0 && lengths[i]! >= COMPRESSION * duration * rate,
  );
  // A break in a short stretch would crowd its marks, so only the longest stretch always gets one.
  const quiet = stretches.map(({ duration }) => duration * rate);
  const shortest = Math.min(2 * gap, Math.max(...quiet));
  return {
    placeOf: (time) => interpolate(times, places, time),
    timeAt: (place) => interpolate(places, times, place),
    places: places.slice(1, -1),
    breaks: quiet.flatMap((length, i) =>
      isDistorted && length >= shortest ? places[i]! + length / 2 : [],
    ),
  };
}
