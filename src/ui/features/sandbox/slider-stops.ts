/** The stops of a setting's slider. Most ranges span several powers of ten, so their stops grow geometrically. */
import type { Setting } from "../../../sandbox/design/settings.ts";
import { formatInRange, numberOf } from "../../../worker/messages/parameter-range.ts";

const ROUND_NUMBERS = [10, 15, 20, 25, 30, 40, 50, 60, 80];
/** A range of whole numbers up to this size has a stop for each one. */
const SMALL_RANGE = 32;
/** The shortest duration that gets a stop, other than a range's minimum, in simulated µs. */
const SHORTEST = 100;

const upTo = (count: number): number[] => Array.from({ length: count + 1 }, (_, i) => i);

/** Returns a numeric setting's stops in ascending order, as written in scripts. A word such as `none` comes last. */
export function stopsOf({ range, values }: Pick<Setting, "range" | "values">): readonly string[] {
  if (!range) return [];
  const [min, max] = [numberOf(range.min), numberOf(range.max)];
  const lowest = range.max.endsWith("s") ? SHORTEST : 1;
  const geometric = upTo(9).flatMap((power) => ROUND_NUMBERS.map((n) => (n * 10 ** power) / 10));
  const between = range.max.endsWith("%")
    ? [0.01, 0.02, ...upTo(20).map((i) => i / 20)]
    : max > SMALL_RANGE
      ? geometric.filter((n) => n >= lowest && Number.isInteger(n))
      : range.integer
        ? upTo(max)
        : upTo(10 * max).map((i) => i / 10);
  const listed = values.map(({ value }) => value);
  const numbers = [min, max, ...between, ...listed.map((value) => numberOf(value))]
    .filter((n) => n >= min && n <= max)
    .sort((a, b) => a - b);
  const words = listed.filter((value) => Number.isNaN(numberOf(value)));
  return [...new Set(numbers.map((n) => formatInRange(n, range))), ...words];
}

/** Returns the index of the stop that is nearest to a value. */
export function nearestStop(stops: readonly string[], value: string): number {
  if (stops.includes(value)) return stops.indexOf(value);
  const distance = (i: number): number => Math.abs(numberOf(stops[i]) - numberOf(value));
  return stops.reduce((best, _, i) => (distance(i) < distance(best) ? i : best), 0);
}
