/** This function places the race's trails, and the moments on them. */
import type { Race } from "../../../../protocols/lamport-clocks/banks.ts";
import type { PictureProps, Point } from "../../kit/index.ts";

export type RaceProps = PictureProps<Race>;

/** When the first update is made, in simulated µs. */
export const START = 1_000_000;
/** The trails reach this far past the last arrival. */
export const HEADROOM = 100_000;

export function layOutRace({ facts, width, height, time }: RaceProps) {
  const [isWide, isTall] = [width > 500, height > 250];
  const [left, right] = isWide
    ? [isTall ? 176 : 124, width - (isTall ? 204 : 160)]
    : [66, width - 124];
  const half = isTall && isWide ? 18 : 11;
  const pitch = isTall ? height / 3 : 0.3 * height;
  // Two runs share one scale, but a single run zooms out for as long as messages are in flight.
  const latest = Math.min(time, Math.max(0, ...facts.flights.map(({ arrives }) => arrives)));
  const span = facts.links ? Math.max(facts.span, latest + HEADROOM - START) : facts.span;
  const rowOf = (id: string) => facts.banks.findIndex((bank) => bank.id === id);
  const xAt = (moment: number) =>
    left + (right - left) * Math.max(0, Math.min(1, (moment - START) / span));
  const yOf = (id: string) => height / 2 + (rowOf(id) - 1) * pitch;
  /** Returns the point on the side of one person's trail that faces another's. */
  const edgeOf = (id: string, other: string, moment: number): Point => [
    xAt(moment),
    yOf(id) + half * Math.sign(rowOf(other) - rowOf(id)),
  ];
  return { isWide, isTall, left, right, half, rowOf, xAt, yOf, edgeOf };
}
