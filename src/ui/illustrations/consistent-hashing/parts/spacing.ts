import { spread } from "../../kit/index.ts";

/** Keeps sorted positions on the ring a distance apart. It opens the ring at its widest gap, so that they can cross 0. */
export function spreadAround(positions: readonly number[], distance: number): number[] {
  const gaps = positions.map((at, i) => (at - positions.at(i - 1)! + 1) % 1);
  const first = Math.max(0, gaps.indexOf(Math.max(...gaps)));
  const row = [...positions.slice(first), ...positions.slice(0, first).map((at) => at + 1)];
  const places = spread(row, distance, -1, 3);
  return positions.map((_, i) => places.at(i - first)!);
}
