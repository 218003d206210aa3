/** This file draws the pneumatic tube that carries messages between two booths. */
import { color, FAINT, SCENERY, tint, type Point } from "../../kit/index.ts";

interface TubeProps {
  /** The tube runs level between these two corners, and rises from them to the ground. */
  readonly from: Point;
  readonly to: Point;
  readonly ground: number;
  readonly isCut: boolean;
}

export function Tube({ from, to, ground, isCut }: TubeProps) {
  const d = `M${from[0]} ${ground + 1} V${from[1]} H${to[0]} V${ground + 1}`;
  return (
    <g style={{ fill: "none", strokeLinecap: "butt", strokeLinejoin: "round" }}>
      <path d={d} strokeWidth={15} style={{ stroke: isCut ? tint("bad", 0.35) : FAINT }} />
      <path d={d} strokeWidth={11} style={{ stroke: isCut ? tint("bad") : SCENERY.paper }} />
      <path
        d={`M${from[0]} ${ground + 1} v5 M${to[0]} ${ground + 1} v5`}
        strokeWidth={18}
        style={{ stroke: color("gray") }}
      />
    </g>
  );
}
