/** The buildings behind the street, and the stones in the ground under it, in the subway's 720 × 450 frame. */
import { color, SCENERY } from "../../kit/index.ts";

const HEIGHTS = [84, 108, 70, 94, 60, 66, 58, 68, 62, 98, 76, 104];
const STONES = [
  [36, 170],
  [62, 232],
  [168, 196],
  [262, 244],
  [452, 176],
  [548, 238],
  [640, 184],
  [688, 226],
] as const;

export function Skyline() {
  return (
    <g>
      {HEIGHTS.map((height, i) => (
        <g key={i} transform={`translate(${6 + 59.5 * i} ${126 - height})`}>
          <rect width={53} height={height} opacity={0.16} style={{ fill: color("blue") }} />
          <path
            d="M8 13 h37 M8 29 h37"
            strokeWidth={8}
            strokeDasharray="8 6.5"
            strokeLinecap="butt"
            style={{ stroke: SCENERY.sky }}
          />
        </g>
      ))}
      {STONES.map(([x, y], i) => (
        <ellipse
          key={x}
          cx={x}
          cy={y}
          rx={8 + 3 * (i % 3)}
          ry={5 + (i % 3)}
          opacity={0.18}
          style={{ fill: color("gray") }}
        />
      ))}
    </g>
  );
}
