import { SCENERY, Scenery, tint, useEnvironment } from "../../kit/index.ts";

interface BackdropProps {
  readonly width: number;
  readonly height: number;
  readonly horizon: number;
}

const PEAKS = [0.5, 0.12, 0.6, 0.3, 0.05, 0.4, 0.62, 0.1, 0.5];

/** Draws the sky, the peaks, and the snow, or a meadow in the child's story. */
export function Backdrop({ width, height, horizon }: BackdropProps) {
  const { isForChild } = useEnvironment();
  const peaks = PEAKS.map((y, i) => `L${(i * width) / 8} ${(0.2 + y) * horizon}`);
  return (
    <>
      <Scenery
        width={width}
        height={height}
        rx={12}
        fill={isForChild ? SCENERY.sky : SCENERY.night}
      />
      <path
        d={`M0 ${horizon + 9} ${peaks.join(" ")} V${horizon + 9} Z`}
        style={{ fill: isForChild ? SCENERY.hill : SCENERY.sky }}
      />
      <Scenery
        y={horizon - 8}
        width={width}
        height={height - horizon + 8}
        rx={12}
        fill={isForChild ? SCENERY.grass : tint("blue", 0.07)}
      />
    </>
  );
}
