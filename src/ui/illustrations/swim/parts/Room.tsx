/** The backdrop that all of the game's pictures share. */
import { EDGE, SCENERY, Scenery, useEnvironment } from "../../kit/index.ts";

/** Draws the room, with a table that fills it. */
export function Room({ width, height }: { readonly width: number; readonly height: number }) {
  const { isForChild } = useEnvironment();
  return (
    <g>
      <Scenery
        width={width}
        height={height}
        rx={14}
        fill={isForChild ? SCENERY.hill : SCENERY.night}
      />
      <rect
        x={6}
        y={6}
        width={width - 12}
        height={height - 12}
        rx={22}
        strokeWidth={2}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <rect
        x={11}
        y={11}
        width={width - 22}
        height={height - 22}
        rx={18}
        style={{ fill: SCENERY.paper }}
      />
    </g>
  );
}
