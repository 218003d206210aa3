/** The game's setting: a swimming pool, where each player has a rubber duck. */
import type { Player } from "../../../../protocols/swim/table.ts";
import { At, color, EDGE, Explained, SCENERY, Scenery, SURFACE, tint } from "../../kit/index.ts";

interface PoolProps {
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Draws the water inside a tiled rim. It's pale, so that arrows stand out on it. */
export function Pool({ y, width, height }: PoolProps) {
  const box = { x: 10, y: y + 4, width: width - 20, height: height - 8, rx: 18 };
  return (
    <>
      <Scenery {...box} fill={SCENERY.water} />
      <g strokeWidth={8} strokeLinecap="butt" style={{ fill: "none", stroke: SCENERY.paper }}>
        <rect {...box} fillOpacity={0.4} strokeWidth={11} style={{ fill: SURFACE, stroke: EDGE }} />
        <rect {...box} />
        <rect {...box} strokeDasharray="14 14" style={{ stroke: tint("cyan", 0.18) }} />
      </g>
    </>
  );
}

/** Draws a player's duck, which capsizes in a crash and gets stuck in ice during a freeze. */
export function Duck({ status }: Pick<Player, "status">) {
  return (
    <Explained as={status === "crashed" && "Capsized duck: this player’s computer crashed"}>
      <ellipse cy={11} rx={25} ry={6} style={{ fill: tint("cyan", 0.4) }} />
      <At rotate={status === "crashed" ? 180 : 0}>
        <g
          strokeWidth={1.5}
          style={{ stroke: EDGE, fill: status === "crashed" ? SCENERY.metal : SCENERY.sun }}
        >
          <path d="M-14 -12 l-8 3 8 3" style={{ fill: color("orange") }} />
          <path d="M-11 -3 a8 8 0 1 1 10 0 q10 3 18 -5 q3 21 -16 21 c-17 0 -19 -10 -12 -16 M-3 3 q6 8 13 0" />
          <circle cx={-8} cy={-11} r={0.8} />
        </g>
      </At>
      {status === "paused" && (
        <rect
          x={-24}
          y={-21}
          width={46}
          height={37}
          rx={6}
          fillOpacity={0.6}
          strokeWidth={2}
          style={{ fill: SCENERY.water, stroke: color("cyan") }}
        />
      )}
    </Explained>
  );
}
