import { EDGE, SCENERY, tint } from "../../kit/index.ts";

interface TubeProps {
  readonly size: number;
  /** Whether the tube has lost its color, because its player crashed. */
  readonly isFlat?: boolean;
}

/** Draws the front of an inner tube around a person of this size. */
export function Tube({ size, isFlat = false }: TubeProps) {
  const d = "M-33 22 C-48 42 48 42 33 22";
  return (
    <g transform={`scale(${size / 80})`} strokeWidth={14} style={{ fill: "none" }}>
      <ellipse cy={39} rx={42} ry={10} style={{ fill: tint("cyan", 0.4) }} />
      <path d={d} strokeWidth={17} style={{ stroke: EDGE }} />
      <path d={d} style={{ stroke: isFlat ? SCENERY.metal : SCENERY.sun }} />
      <path d={d} strokeDasharray="12 12" strokeLinecap="butt" style={{ stroke: SCENERY.paper }} />
    </g>
  );
}
