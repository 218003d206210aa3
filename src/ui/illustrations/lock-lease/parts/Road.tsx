import { SCENERY, SURFACE } from "../../kit/index.ts";

interface RoadProps {
  readonly top: number;
  /** The size of the whole picture. */
  readonly width: number;
  readonly height: number;
  readonly hasLine: boolean;
}

/** Draws the street along the bottom of the picture. */
export function Road({ top, width, height, hasLine }: RoadProps) {
  return (
    <>
      <path
        d={`M0 ${top} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.stone }}
      />
      <rect y={top} width={width} height={6} style={{ fill: SCENERY.metal }} />
      {hasLine && (
        <path
          d={`M16 ${(top + height) / 2 + 4} H${width}`}
          strokeWidth={4}
          strokeDasharray="28 27"
          style={{ stroke: SURFACE }}
        />
      )}
    </>
  );
}
