import type { NodeId, Position } from "#sdk";

/** More members than this would overlap in a ring. */
const MAX_IN_RING = 40;

/** Chooses a grid that is about 1.6 times as wide as it is high. Every other row is offset by half a step. */
function gridFor(count: number) {
  const rows = Math.round(Math.sqrt(count / 1.6));
  return { rows, columns: Math.ceil(count / rows) };
}

/** Few stand in a ring; many in rows, set off against each other, so that each has as much room as may be. */
export function positionsFor(count: number): Readonly<Record<NodeId, Position>> {
  const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const positions = count > MAX_IN_RING ? inRows(count, gridFor(count)) : inRing(count);
  return Object.fromEntries(ids.map((id, i) => [id, positions[i]!]));
}

/** A stage's width over its height, about. */
const WIDE = 1.7;
const STEPS = 2_000;

/** Equally far apart on a ring that fills the stage's corners: there is more room than on an ellipse. */
function inRing(count: number): Position[] {
  const edge = Array.from({ length: STEPS + 1 }, (_, i): Position => {
    const angle = (2 * Math.PI * i) / STEPS;
    const [across, up] = [Math.sin(angle), Math.cos(angle)].map(
      (value) => Math.sign(value) * Math.abs(value) ** 0.74,
    ) as [number, number];
    return { x: 0.5 + 0.44 * across, y: 0.5 - 0.43 * up };
  });
  const lengths = [0];
  for (let i = 1; i <= STEPS; i++) {
    const [a, b] = [edge[i - 1]!, edge[i]!];
    lengths.push(lengths[i - 1]! + Math.hypot(WIDE * (b.x - a.x), b.y - a.y));
  }
  const all = lengths.at(-1)!;
  return Array.from(
    { length: count },
    (_, i) => edge[lengths.findIndex((length) => length >= (all * i) / count)]!,
  );
}

/** Where rows of two lengths fill up exactly, every other one is shorter by one; else all are equally long. */
function inRows(count: number, { rows, columns }: { rows: number; columns: number }): Position[] {
  const shorter = rows * columns - Math.floor(rows / 2) >= count;
  const step = 0.9 / (shorter ? columns - 1 : columns - 0.5);
  const positions: Position[] = [];
  for (let row = 0; row < rows; row++) {
    const odd = row % 2 === 1;
    for (let column = 0; column < columns - (shorter && odd ? 1 : 0); column++)
      positions.push({
        x: 0.05 + step * (column + (odd ? 0.5 : 0)),
        y: 0.06 + (0.88 * row) / (rows - 1),
      });
  }
  return positions;
}
