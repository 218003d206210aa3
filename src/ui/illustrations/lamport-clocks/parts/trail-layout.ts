import type { Trails } from "../../../../protocols/lamport-clocks/trails.ts";
import type { PictureProps, Point } from "../../kit/index.ts";

export type TrailProps = PictureProps<Trails> & {
  /** How many events have their timestamps, in a puzzle that asks for the next one. */
  readonly known?: number;
};

/** When the trails begin, in simulated µs. */
const START = 950_000;
/** Trails that end by this time have room for large stones. */
const SHORT = 1_500_000;
/** The trails reach at least this far past the present. */
const HEADROOM = 30_000;

/** Returns where the trails and the stones go. Stones follow time, but they move apart so that they never overlap. */
export function layOutTrails({ facts, width, height, time }: TrailProps) {
  const { stones, labels } = facts;
  const isLarge = width > 500;
  const people = labels === "clocks" ? facts.people.slice(0, 2) : facts.people;
  const ground = height - (isLarge ? 66 : 48);
  const radius = isLarge ? (facts.until <= SHORT ? 24 : 19) : 13;
  const [left, right] = isLarge ? [160, width - 40] : [92, width - 22];
  const span = Math.max(facts.until, time + HEADROOM) - START;
  const xAt = (moment: number) => left + ((right - left) * Math.max(0, moment - START)) / span;
  const yOf = (id: string) =>
    (ground * (people.findIndex((person) => person.id === id) + 0.5)) / people.length;
  const xs: number[] = [];
  for (const { time: moment, previous, send } of stones) {
    const afterOwn = previous === null ? 0 : xs[previous]! + 2 * radius + 4;
    xs.push(Math.min(right, Math.max(xAt(moment), afterOwn, send === null ? 0 : xs[send]! + 12)));
  }
  const pointOf = (i: number): Point => [xs[i]!, yOf(stones[i]!.node)];
  return { isLarge, people, ground, radius, left, xAt, yOf, pointOf };
}
