/** A server's eyes, which sit on either side of its name. */
import { At, EDGE, WHITE } from "../../kit/index.ts";

interface EyesProps {
  readonly y: number;
  readonly isWide: boolean;
  /** The direction of its gaze: -1 for left, 0 for ahead, or 1 for right. */
  readonly gaze: number;
  readonly mood: "calm" | "worried" | "asleep";
}

/** The pupils stay dark in the dark theme, because the eyes stay white. */
const PUPIL = `light-dark(${EDGE}, black)`;

export function Eyes({ y, isWide, gaze, mood }: EyesProps) {
  return [-1, 1].map((side) => (
    <At key={side} x={side * (isWide ? 24 : 17)} y={y} scale={isWide ? 1 : 0.75}>
      <g pointerEvents="none" strokeWidth={1.8} style={{ fill: "none", stroke: EDGE }}>
        {mood === "asleep" ? (
          <path d="M-7 -1 Q0 7 7 -1" />
        ) : (
          <>
            <circle r={8.5} style={{ fill: WHITE }} />
            <circle
              cx={3.6 * gaze}
              r={mood === "worried" ? 2.2 : 4}
              style={{ fill: PUPIL, stroke: "none" }}
            />
            {mood === "worried" && (
              <path d={`M${-6 * side} -21 L${8 * side} -16`} strokeWidth={2.6} />
            )}
          </>
        )}
      </g>
    </At>
  ));
}
