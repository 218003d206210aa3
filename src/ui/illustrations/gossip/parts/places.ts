/** Where the fans stand around the square. */
import type { Audience } from "../../../../protocols/epidemic/crowd.ts";
import type { PictureProps, Point } from "../../kit/index.ts";

/** The order in which 20 fans stand, clockwise from the left. The five that a partition cuts off stand together. */
export const ORDER = [1, 2, 7, 9, 6, 11, 16, 18, 17, 20, 19, 8, 15, 14, 13, 12, 3, 10, 5, 4];
/** The places of the first six of them, from -1 to 1. The others mirror these. */
const QUARTER: readonly Point[] = [
  [-1, 0],
  [-0.97, -0.47],
  [-0.84, -0.94],
  [-0.56, -0.98],
  [-0.28, -1],
  [0, -1],
];
/** The places of a small group. */
const FEW: readonly Point[] = [
  [-0.5, -0.85],
  [-0.93, 0.35],
  [0.5, -0.85],
  [0.93, 0.35],
  [0, 0.8],
];
const HEADER = 34;

function spotOf(id: string, count: number): Point {
  const number = Number(id.slice(1));
  if (count <= FEW.length) return FEW[number - 1]!;
  const seat = ORDER.indexOf(number);
  const [step, half] = [seat % 10, seat < 10 ? 1 : -1];
  const [x, y] = QUARTER[step <= 5 ? step : 10 - step]!;
  return [half * (step <= 5 ? x : -x), half * y];
}

/** Returns where the fans stand, and the paths between them, which stay inside the square. */
export function placesOf({
  facts,
  width,
  height,
  deciding,
}: Pick<PictureProps<Audience>, "facts" | "width" | "height" | "deciding">) {
  const isFew = facts.fans.length <= FEW.length;
  const size = (width > 500 ? 50 : 30) * (isFew ? 1.7 : 1);
  const [rx, ry] = [width / 2 - 0.6 * size - 8, (height - HEADER - 1.2 * size - 20) / 2];
  const [cx, cy] = [width / 2, HEADER + 0.68 * size + ry];
  const [ix, iy] = [rx - 0.8 * size - 4, ry - 0.62 * size - 10];
  const place = (id: string): Point => {
    const [x, y] = spotOf(id, facts.fans.length);
    return [cx + rx * x, cy + ry * y];
  };
  const edge = (id: string): Point => {
    const [x, y] = spotOf(id, facts.fans.length);
    // On a phone, an arrow stops below the screens of the top row, because it has no room to pass them.
    if (isFew && y < 0 && width <= 500 && deciding === null)
      return [cx + 0.62 * rx * x, place(id)[1] + size / 2 + 44];
    if (isFew) return [cx + (y < 0 ? 0.62 * rx : ix) * x, cy + (y < 0 ? iy : 0.8 * iy) * y];
    return [cx + ix * x, cy + 8 + iy * y];
  };
  const path = (sender: string, receiver: string) => {
    const [from, to] = [edge(sender), edge(receiver)];
    const inward = (to[1] - from[1]) * (cx - from[0]) - (to[0] - from[0]) * (cy - from[1]);
    return { from, to, bend: (inward < 0 ? -1 : 1) * (isFew ? 12 : 0.5 * size) };
  };
  /** Moves a label that reaches `half` to each side into the square, where it can't cover a name. */
  const inside = ([x, y]: Point, half: number): Point => [
    Math.max(cx - ix + half, Math.min(cx + ix - half, x)),
    Math.max(cy - iy + 28, Math.min(cy + iy - 10, y)),
  ];
  return { inside, isFew, size, cx, cy, ix, iy, place, edge, path };
}
