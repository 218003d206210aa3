import { along, type Point } from "../../kit/index.ts";

export type Line = readonly [from: Point, to: Point];

/** The distance between the points at which a line is checked. */
const STEP = 3;

/** Returns about how much of these lines a box covers. */
export function coverOf([x, y]: Point, [width, height]: Point, lines: readonly Line[]): number {
  const points = lines.flatMap(([from, to]) => {
    const count = Math.ceil(Math.hypot(to[0] - from[0], to[1] - from[1]) / STEP) + 1;
    return Array.from({ length: count + 1 }, (_, i) => along(from, to, i / count));
  });
  return points.filter(([a, b]) => Math.abs(a - x) < width / 2 && Math.abs(b - y) < height / 2)
    .length;
}

/** Returns lines that fill a box and a small margin, so that touching the box costs more than covering an arrow. */
export function hatching([x, y]: Point, [width, height]: Point): Line[] {
  const [across, down] = [width / 2 + 2 * STEP, height / 2 + 2 * STEP];
  return Array.from({ length: 2 * down + 1 }, (_, i) => [
    [x - across, y - down + i],
    [x + across, y - down + i],
  ]);
}

/** Returns the first of the spots that covers the least. */
export function clearSpot<T>(spots: readonly T[], cover: (spot: T) => number): T {
  const covers = spots.map(cover);
  return spots[covers.indexOf(Math.min(...covers))]!;
}

/** Returns a center for an arrow's label, on the arrow or beside it, that keeps the other lines visible. */
export function labelSpot(
  arrow: Line,
  others: readonly Line[],
  size: Point,
  [left, right]: Point,
  { share, isOnArrow }: { readonly share: number; readonly isOnArrow: boolean },
): Point {
  const points = [share, 0.5, 0.35, 0.7, 0.25].map((one) => along(...arrow, one));
  const on = points.map((at) => ({ at, lines: others }));
  const beside = [22, 36].flatMap((gap) =>
    points.flatMap(([x, y]) =>
      [1, -1].map((side) => ({
        at: [x + side * (gap + size[0] / 2), y] as Point,
        lines: [arrow, ...others],
      })),
    ),
  );
  const fits = (x: number) => x - size[0] / 2 >= left && x + size[0] / 2 <= right;
  return clearSpot(isOnArrow ? [...on, ...beside] : beside, ({ at, lines }) =>
    fits(at[0]) ? coverOf(at, size, lines) : Infinity,
  ).at;
}
