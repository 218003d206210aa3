/** The billboard for tonight's movie, with a shark's fin and a frame of light bulbs. */
import { color, EDGE, SCENERY, Text } from "../../kit/index.ts";

/** Draws a billboard that stands on the origin. */
export function Billboard() {
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <path d="M-50 0 v-10 M50 0 v-10" strokeWidth={4} />
        <rect x={-82} y={-84} width={164} height={76} rx={8} style={{ fill: color("orange") }} />
        <rect x={-72} y={-74} width={144} height={56} style={{ fill: SCENERY.paper }} />
        <path d="M-64 -28 q8 -30 34 -38 q-8 20 2 38 Z" style={{ fill: SCENERY.metal }} />
        <path d={`M-72 -18 v-16${" q9 8 18 0".repeat(8)} v16 Z`} style={{ fill: SCENERY.water }} />
      </g>
      <rect
        x={-77}
        y={-79}
        width={154}
        height={66}
        strokeWidth={5}
        strokeDasharray="0 11"
        style={{ fill: "none", stroke: SCENERY.paper }}
      />
      <Text x={22} y={-53} text="JAWS" size={26} />
    </>
  );
}
