/** Computes positions on a ring that is centered in a 1,000 by 1,000 view box. */

/** A position on the ring, as a fraction of the circle clockwise from the top. */
type Fraction = number;

export interface Point {
  readonly x: number;
  readonly y: number;
}

export const SIZE = 1_000;
const MIDDLE = SIZE / 2;

/** Returns the point at a ring position, `radius` units from the center. */
export function pointAt(fraction: Fraction, radius: number): Point {
  const angle = 2 * Math.PI * fraction;
  return { x: MIDDLE + radius * Math.sin(angle), y: MIDDLE - radius * Math.cos(angle) };
}

/** Returns the clockwise distance from one position to another. */
export function clockwise(from: Fraction, to: Fraction): Fraction {
  return (((to - from) % 1) + 1) % 1;
}

/** Returns the SVG path of a clockwise arc between two positions. Equal positions give the whole circle. */
export function arcPath(from: Fraction, to: Fraction, radius: number): string {
  const sweep = clockwise(from, to) || 0.9999;
  const [start, end] = [pointAt(from, radius), pointAt(from + sweep, radius)];
  return `M${write(start)}A${radius} ${radius} 0 ${sweep > 0.5 ? 1 : 0} 1 ${write(end)}`;
}

function write({ x, y }: Point): string {
  return `${x.toFixed(1)} ${y.toFixed(1)}`;
}

/**
 * Stacks items that are too close together on the ring into concentric rows. Returns each item's row number, starting
 * from 0.
 * @param apart The minimum distance between two items in the same row, as a fraction of the circle.
 */
export function assignRows(positions: readonly Fraction[], apart: Fraction): readonly number[] {
  const rows: number[] = [];
  positions.forEach((position, i) => {
    const near = positions.slice(0, i).flatMap((other, j) => {
      const distance = Math.abs(position - other);
      return Math.min(distance, 1 - distance) < apart ? [rows[j]!] : [];
    });
    let row = 0;
    while (near.includes(row)) row++;
    rows.push(row);
  });
  return rows;
}
