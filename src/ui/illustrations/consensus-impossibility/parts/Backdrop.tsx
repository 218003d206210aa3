/** This file draws the landscape, whose weather shows how the trip is going. */
import { SCENERY, Scenery, tint, useEnvironment } from "../../kit/index.ts";
import type { Weather } from "./weather.ts";

interface BackdropProps {
  readonly width: number;
  readonly height: number;
  readonly horizon: number;
  readonly weather?: Weather;
}

const PEAKS = [0.5, 0.12, 0.6, 0.3, 0.05, 0.4, 0.62, 0.1, 0.5];
const COLORS = {
  calm: { sky: SCENERY.night, peaks: SCENERY.sky, ground: tint("blue", 0.07) },
  sunny: { sky: SCENERY.dawn, peaks: SCENERY.sky, ground: SCENERY.paper },
  stormy: {
    sky: "light-dark(#3d4763, #090b14)",
    peaks: "light-dark(#7885a1, #242b3d)",
    ground: "light-dark(#aab6cc, #39435a)",
  },
};
const MEADOW = { sky: SCENERY.sky, peaks: SCENERY.hill, ground: SCENERY.grass };

/** Draws the sky, the peaks, and the snow. The child's story has a meadow until a storm comes. */
export function Backdrop({ width, height, horizon, weather = "calm" }: BackdropProps) {
  const { isForChild } = useEnvironment();
  const { sky, peaks, ground } = isForChild && weather !== "stormy" ? MEADOW : COLORS[weather];
  const ridge = PEAKS.map((y, i) => `L${(i * width) / 8} ${(0.2 + y) * horizon}`);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={sky} />
      {weather === "sunny" && (
        <g transform={`translate(${0.73 * width} ${0.58 * horizon}) scale(${horizon / 100})`}>
          <circle r={32} style={{ fill: SCENERY.sun }} />
          <circle
            r={46}
            pathLength={56}
            strokeWidth={14}
            strokeDasharray="0.8 3.2"
            strokeLinecap="butt"
            style={{ fill: "none", stroke: SCENERY.sun }}
          />
        </g>
      )}
      <path d={`M0 ${horizon + 9} ${ridge.join(" ")} V${horizon + 9} Z`} style={{ fill: peaks }} />
      <Scenery y={horizon - 8} width={width} height={height - horizon + 8} rx={12} fill={ground} />
    </>
  );
}
