import { cos, power, sin, type NodeId, type Position } from "#sdk";

/** More members than this would overlap in a ring. */
const MAX_IN_RING = 40;

/** Chooses a grid that is about 1.6 times as wide as it is high. Every other row is offset by half a step. */
function gridFor(count: number) {
  const rows = Math.round(Math.sqrt(count / 1.6));
  return { rows, columns: Math.ceil(count / rows) };
}

/** Places a small cluster in a ring (except on a phone) and a large cluster in a grid. */
export function positionsFor(count: number) {
  const byId = (positions: readonly Position[]): Record<NodeId, Position> =>
    Object.fromEntries(positions.slice(0, count).map((position, i) => [`n${i + 1}`, position]));
  return count > MAX_IN_RING
    ? { layout: byId(inRows(count, gridFor(count))) }
    : {
        layout: count === SEATS.flat().length ? aroundTable() : byId(inRing(count)),
        portrait: byId(inPhoneGrid(count)),
      };
}

/**
 * The members on the left, right, top, and bottom in the lesson’s story. The messages that it follows cross the middle,
 * and the five members that it cuts off sit together.
 */
const SEATS = [
  [2, 1, 4, 5],
  [17, 20, 19, 8],
  [7, 9, 6, 11, 16, 18],
  [10, 3, 12, 13, 14, 15],
] as const;

function aroundTable(): Record<NodeId, Position> {
  return Object.fromEntries(
    SEATS.flatMap((members, side) =>
      members.map((member, i): [NodeId, Position] => {
        const edge = side % 2 === 0 ? 0.05 : 0.95;
        const seat = side < 2 ? { x: edge, y: 0.23 + 0.18 * i } : { x: 0.1 + 0.16 * i, y: edge };
        return [`n${member}`, seat];
      }),
    ),
  );
}

const PHONE_COLUMNS = 5;

/** A phone is too short for a ring of bodies, so it gets a plain grid. */
function inPhoneGrid(count: number): Position[] {
  const rows = Math.ceil(count / PHONE_COLUMNS);
  return Array.from({ length: count }, (_, i) => ({
    x: ((i % PHONE_COLUMNS) + 0.5) / PHONE_COLUMNS,
    y: (Math.floor(i / PHONE_COLUMNS) + 0.5) / rows,
  }));
}

/** How many nodes fit across the canvas, divided by how many fit down it. */
const ASPECT = 1.25;
/** The ring's shape, from near 0 for a rectangle to 1 for an ellipse. */
const ROUNDNESS = 0.55;
const STEPS = 2_000;

/** Spaces nodes evenly around a rounded rectangle, which has more room than an ellipse. */
function inRing(count: number): Position[] {
  const edge = Array.from({ length: STEPS + 1 }, (_, i): Position => {
    const angle = (2 * Math.PI * i) / STEPS;
    const [across, up] = [sin(angle), cos(angle)].map(
      (value) => Math.sign(value) * power(Math.abs(value), ROUNDNESS),
    ) as [number, number];
    return { x: 0.5 + 0.44 * across, y: 0.5 - 0.43 * up };
  });
  const lengths = [0];
  for (let i = 1; i <= STEPS; i++) {
    const [a, b] = [edge[i - 1]!, edge[i]!];
    const [dx, dy] = [ASPECT * (b.x - a.x), b.y - a.y];
    lengths.push(lengths[i - 1]! + Math.sqrt(dx * dx + dy * dy));
  }
  const all = lengths.at(-1)!;
  return Array.from(
    { length: count },
    (_, i) => edge[lengths.findIndex((length) => length >= (all * i) / count)]!,
  );
}

/** Fills a grid row by row. Every other row is one node shorter if all the nodes still fit. */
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
