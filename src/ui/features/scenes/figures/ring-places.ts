/** Where things stand on a ring, in a square of 1,000 by 1,000 with the ring's centre in its middle. */

/** Clockwise from the top, as a share of the circle. */
type Share = number;

export interface Spot {
  readonly x: number;
  readonly y: number;
}

export const SIZE = 1_000;
const MIDDLE = SIZE / 2;

/** @param radius from the centre */
export function spotAt(share: Share, radius: number): Spot {
  const angle = 2 * Math.PI * share;
  return { x: MIDDLE + radius * Math.sin(angle), y: MIDDLE - radius * Math.cos(angle) };
}

/** How far it is clockwise from one place to another. */
export function clockwise(from: Share, to: Share): Share {
  return (((to - from) % 1) + 1) % 1;
}

/** An arc clockwise from one place to another, as the path of an SVG. Equal places: the whole circle. */
export function arcPath(from: Share, to: Share, radius: number): string {
  const turn = clockwise(from, to) || 0.9999;
  const [start, end] = [spotAt(from, radius), spotAt(from + turn, radius)];
  return `M${write(start)}A${radius} ${radius} 0 ${turn > 0.5 ? 1 : 0} 1 ${write(end)}`;
}

function write({ x, y }: Spot): string {
  return `${x.toFixed(1)} ${y.toFixed(1)}`;
}

/**
 * In which row each of these stands so that none hides another: 0 for the first row, 1 for the next.
 * @param apart how far two in one row stand apart at least, as a share of the circle
 */
export function rowsOf(places: readonly Share[], apart: Share): readonly number[] {
  const rows: number[] = [];
  places.forEach((place, i) => {
    const near = places.slice(0, i).flatMap((other, j) => {
      const distance = Math.abs(place - other);
      return Math.min(distance, 1 - distance) < apart ? [rows[j]!] : [];
    });
    let row = 0;
    while (near.includes(row)) row++;
    rows.push(row);
  });
  return rows;
}
