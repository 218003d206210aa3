/** The name cards that each server puts around the table, fanned out in a row whose end the learner drags. */
import { color, EDGE, Handle, SCENERY, SURFACE, Text, useEnvironment } from "../../kit/index.ts";

export const VIRTUAL = "set virtual";
const CARD = { width: 16, height: 24 };

/** Draws the row to the right of the origin. Later cards overlap more, so that the first few are easy to pick. */
export function Cards({ width }: { readonly width: number }) {
  const { dialFor, isForChild } = useEnvironment();
  const { value, stops } = dialFor(VIRTUAL)!;
  const xOf = (count: number) =>
    ((width - CARD.width - 24) * (Math.sqrt(count) - 1)) / (Math.sqrt(stops.at(-1)!) - 1);
  const plural = value > 1 ? "s" : "";
  return (
    <>
      <Text
        y={-25}
        anchor="start"
        text={
          isForChild
            ? `${value} name card${plural} each`
            : `${value} virtual node${plural} per server`
        }
      />
      <rect y={CARD.height / 2} width={width} height={4} rx={2} style={{ fill: SCENERY.wood }} />
      {Array.from({ length: value }, (_, i) => (
        <g key={i} transform={`translate(${xOf(i + 1)} ${-CARD.height / 2})`}>
          <rect {...CARD} rx={2} strokeWidth={0.8} style={{ fill: SURFACE, stroke: EDGE }} />
          <path d="M3 7 h10 l-5 11 Z" style={{ fill: color("gray") }} />
        </g>
      ))}
      <Handle setting={VIRTUAL} at={(count) => [xOf(count) + CARD.width + 11, 0]} isBare />
    </>
  );
}
