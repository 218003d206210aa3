import { At, color, EDGE, SCENERY, Scenery, shade, SURFACE, Text, tint } from "../../kit/index.ts";
import { hueOfGate } from "./gate-color.ts";

/** Draws an airliner from the side, about 120 units long. */
export function Plane() {
  return (
    <g strokeWidth={2} style={{ stroke: EDGE, fill: SURFACE }}>
      <path d="M-40 -8 L-52 -30 H-61 L-57 -5 Z" style={{ fill: color("blue") }} />
      <path d="M-60 -9 H38 Q54 -8 61 4 Q61 12 46 12 H-34 Q-52 8 -60 -9 Z" />
      <path d="M12 4 L-16 24 H-28 L-12 4 Z" style={{ fill: color("blue") }} />
      <path d="M42 -4 h7 l5 6 h-12 Z" style={{ fill: SCENERY.water }} />
      {[-28, -16, -4, 8, 20, 32].map((x) => (
        <circle key={x} cx={x} cy={-2} r={2.4} stroke="none" style={{ fill: color("blue") }} />
      ))}
    </g>
  );
}

interface GateProps {
  readonly gate: string;
  readonly width: number;
  readonly height: number;
  /** Whether a wrong answer or a right one sent Bob here. */
  readonly outcome?: "bad" | "good" | undefined;
}

/** Draws a gate's window onto the apron, and its sign. The origin is the window's top center. */
export function Gate({ gate, width, height, outcome }: GateProps) {
  const sign = height > 80 ? 26 : 19;
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <Scenery
          x={-width / 2}
          width={width}
          height={height}
          rx={5}
          fill={outcome ? tint(outcome, 0.3) : SCENERY.sky}
        />
        <rect
          x={1 - width / 2}
          y={0.8 * height}
          width={width - 2}
          height={0.2 * height - 1}
          stroke="none"
          style={{ fill: SCENERY.metal }}
        />
        <rect
          x={-width / 2}
          width={width}
          height={sign}
          rx={5}
          style={{ fill: shade(outcome ?? hueOfGate(gate)) }}
        />
      </g>
      <At y={sign / 2}>
        <Text text={`Gate ${gate}`} fill={SURFACE} size={height > 80 ? 17 : 13} />
      </At>
    </>
  );
}
