import { Emblem } from "../../kit/index.ts";

/** One die stands for this much hash power, in percent. */
const SHARE_PER_DIE = 5;

/** Draws a child's hash power as rows of dice, which start at `y`. */
export function HashPower({
  share,
  y,
  columns,
}: {
  readonly share: number;
  readonly y: number;
  readonly columns: number;
}) {
  const count = Math.round(share / SHARE_PER_DIE);
  const across = Math.min(count, Math.max(columns, Math.ceil(count / 2)));
  const size = Math.min(12, (13 * columns) / across);
  return Array.from({ length: count }, (_, i) => (
    <Emblem
      key={i}
      name="game-die"
      x={size * ((i % across) - (across - 1) / 2)}
      y={y + size * Math.floor(i / across)}
      size={size}
    />
  ));
}
