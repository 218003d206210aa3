import { SCENERY, Scenery } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

const PENNANTS = [SCENERY.velvet, SCENERY.paper, SCENERY.sky];

/** Draws the front of the platform that the servers stand on, with bunting for an election. */
export function Platform({
  layout: { width, height, floor, isWide },
  hasBunting,
}: {
  readonly layout: Layout;
  readonly hasBunting: boolean;
}) {
  const count = isWide ? 21 : 15;
  const side = width / count;
  return (
    <>
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.sand} />
      {hasBunting &&
        Array.from({ length: count }, (_, i) => (
          <path
            key={i}
            d={`M${i * side} ${floor + 2} h${side} l${-side / 2} ${side} Z`}
            style={{ fill: PENNANTS[i % PENNANTS.length], stroke: SCENERY.wood }}
          />
        ))}
      <rect y={floor} width={width} height={4} style={{ fill: SCENERY.wood }} />
    </>
  );
}
