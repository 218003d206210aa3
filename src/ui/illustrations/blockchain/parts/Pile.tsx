import { At, Text, type Hue } from "../../kit/index.ts";
import { Cube } from "./Props.tsx";

const TALLEST = 4;

/** Draws the blocks that a miner found, stacked on the origin, under their count. */
export function Pile({
  count,
  total,
  size,
  hue,
}: {
  readonly count: number;
  readonly total: number;
  readonly size: number;
  readonly hue: Hue;
}) {
  const shown = Math.min(count, TALLEST);
  return (
    <g>
      {Array.from({ length: shown }, (_, i) => (
        <At key={i} y={-size * (i + 0.5)}>
          <Cube size={0.8 * size} hue={hue} text="" />
        </At>
      ))}
      <Text
        y={-size * (shown + 0.7)}
        text={size > 40 ? `${count} of ${total}` : String(count)}
        hue={hue}
        size={18}
      />
    </g>
  );
}
